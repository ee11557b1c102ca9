package org.mesohub.chaos;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * What the machine's processors did over time, by the first line of Linux' {@code /proc/stat}. It
 * tells a pause in which nodes waited from one in which the host of a virtual machine kept the
 * processors for others; it excuses neither. Thread-safe.
 */
final class Processors {
  private static final Path STAT = Path.of("/proc/stat");
  private static final int LOOK_MILLIS = 50;

  /** Of user, nice, system, idle, iowait, irq, softirq and steal; guests are within the first. */
  private static final int FIELDS = 8;

  private record Ticks(long all, long idle, long stolen) {}

  private final ConcurrentNavigableMap<Long, Ticks> byNanos = new ConcurrentSkipListMap<>();

  /** Looks from now on, for as long as the process runs and the system tells. */
  void watch() {
    var thread = new Thread(this::look, "processors");
    thread.setDaemon(true);
    thread.start();
  }

  private void look() {
    while (true) {
      try (BufferedReader lines = Files.newBufferedReader(STAT)) {
        note(System.nanoTime(), lines.readLine());
      } catch (IOException notLinux) {
        return;
      }
      Watch.pause(LOOK_MILLIS);
    }
  }

  void note(long nanos, String line) {
    long[] ticks =
        Arrays.stream(line.split(" +")).skip(1).limit(FIELDS).mapToLong(Long::parseLong).toArray();
    byNanos.put(nanos, new Ticks(Arrays.stream(ticks).sum(), ticks[3] + ticks[4], ticks[7]));
  }

  /** Words in brackets, to follow others, on the looks around a span of time; empty without any. */
  String between(long fromNanos, long toNanos) {
    Map.Entry<Long, Ticks> first = byNanos.floorEntry(fromNanos);
    Map.Entry<Long, Ticks> later = byNanos.ceilingEntry(toNanos);
    Map.Entry<Long, Ticks> last = later == null ? byNanos.lastEntry() : later;
    if (first == null || last == null || last.getValue().all == first.getValue().all) {
      return "";
    }
    Ticks before = first.getValue();
    Ticks after = last.getValue();
    long all = after.all - before.all;
    return " (processors meanwhile: %d %% idle, %d %% stolen by the host)"
        .formatted(
            100 * (after.idle - before.idle) / all, 100 * (after.stolen - before.stolen) / all);
  }
}
