package org.mesohub.cli.bench;

import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.HdrHistogram.EncodableHistogram;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.HistogramLogReader;
import org.HdrHistogram.HistogramLogWriter;
import org.mesohub.cli.terminal.CliException;

/** Latencies of a load test as an HdrHistogram log: one tagged line a series, in nanoseconds. */
final class LatencyLog {
  private LatencyLog() {}

  static void write(Path file, Map<String, Histogram> series, long startMillis, long endMillis)
      throws IOException {
    try (var out = new PrintStream(Files.newOutputStream(file), false, "UTF-8")) {
      var log = new HistogramLogWriter(out);
      log.outputLogFormatVersion();
      log.outputComment("[latencies in ns from when a request was due]");
      log.outputStartTime(startMillis);
      log.outputLegend();
      series.forEach((name, histogram) -> {
        histogram.setTag(name);
        histogram.setStartTimeStamp(startMillis);
        histogram.setEndTimeStamp(endMillis);
        log.outputIntervalHistogram(histogram);
      });
      if (out.checkError()) {
        throw new IOException("cannot write " + file);
      }
    }
  }

  /** The series of a log, also of one that other tools have written. */
  static SortedMap<String, Histogram> read(Path file) {
    var series = new TreeMap<String, Histogram>();
    try (InputStream in = Files.newInputStream(file);
        var log = new HistogramLogReader(in)) {
      for (EncodableHistogram next = log.nextIntervalHistogram();
          next != null;
          next = log.nextIntervalHistogram()) {
        if (next instanceof Histogram interval) {
          String name = Objects.requireNonNullElse(interval.getTag(), "all");
          Histogram known = series.putIfAbsent(name, interval);
          if (known != null) {
            known.add(interval);
          }
        }
      }
    } catch (IOException | RuntimeException e) {
      throw CliException.usage(file + ": cannot be read as an HdrHistogram log: " + e);
    }
    if (series.isEmpty()) {
      throw CliException.usage(file + ": contains no histogram; write one with bench --hdr");
    }
    return series;
  }
}
