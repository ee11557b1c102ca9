package org.mesohub.input.ingest.session;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.apache.commons.compress.compressors.CompressorStreamFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.mesohub.format.FormatException;
import org.mesohub.format.FormatReader;
import org.mesohub.format.FormatReaders;
import org.mesohub.format.ReaderOptions;
import org.mesohub.format.Reject;
import org.mesohub.format.RowSink;
import org.mesohub.input.ingest.IngestWorld;
import org.mesohub.observation.ObservationBatch;

class ParseGuardTest {
  private static final int PIECE = 64 << 10;
  private static final ObservationBatch ROW = IngestWorld.batch(new IngestWorld.Row("KSLC", 0, 1));

  private long cpuNanos;
  private long nanosPerReading;
  private int yields;
  private final ParseGuard guard =
      new ParseGuard(
          new RowSink() {
            @Override
            public void batch(ObservationBatch batch) {}

            @Override
            public void reject(Reject reject) {}
          },
          () -> cpuNanos += nanosPerReading);

  @Test
  void work_that_yields_rows_is_unlimited_and_sliced() {
    read(() -> {
      for (int batch = 0; batch < 100; batch++) {
        work(ParseGuard.NO_PROGRESS_NANOS, ParseGuard.NO_PROGRESS_BYTES);
        guard.batch(ROW);
      }
    });
    assertThat(yields).isEqualTo(100);
  }

  @Test
  void expansion_without_rows_is_limited_in_proportion_to_the_input() {
    guard.received(1 << 20);
    read(() -> work(0, 356L << 20));
    assertThatThrownBy(() -> read(() -> work(0, 1)))
        .hasMessageContaining("expanded to 356 MiB without yielding rows");
  }

  @Test
  void rejected_rows_do_not_extend_the_cpu_time() {
    guard.received(1_000_000);
    nanosPerReading = 1_000_000_000;
    assertThatThrownBy(() ->
            read(() -> {
              for (int line = 1; line < 10_000; line++) {
                guard.reject(new Reject(line, "no time", new byte[0]));
              }
            }))
        .hasMessageContaining("took 31 s of CPU time without yielding rows");
  }

  @Test
  void an_abandoned_input_gets_a_short_grace() {
    guard.abandon();
    read(() -> work(ParseGuard.ABANDONED_NANOS, ParseGuard.SMALL_BYTES + 1));
    assertThatThrownBy(() -> read(() -> work(1, PIECE))).hasMessageContaining("cancelled");
  }

  @Test
  void a_small_abandoned_input_outlasts_a_cold_start() {
    guard.abandon();
    for (int part = 0; part < 10; part++) {
      read(() -> work(ParseGuard.ABANDONED_SMALL_NANOS / 10, PIECE));
    }
    read(() -> guard.batch(ROW));
    assertThatThrownBy(() -> read(() -> work(1, PIECE))).hasMessageContaining("cancelled");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void a_reader_can_neither_swallow_nor_replace_an_abort(boolean replaces) {
    assertThatThrownBy(() ->
            read(() -> {
              try {
                work(0, ParseGuard.NO_PROGRESS_BYTES + 1);
              } catch (RuntimeException e) {
                if (replaces) {
                  throw new FormatException("the file is damaged", 0);
                }
              }
            }))
        .hasMessageContaining("without yielding rows");
  }

  @ParameterizedTest
  @ValueSource(strings = {"gz", "bzip2", "xz", "zstd", "zip"})
  void every_container_yields_and_stops_within_one_call(String container) throws Exception {
    var packed = new ByteArrayOutputStream();
    try (OutputStream out =
        container.equals("zip")
            ? zip(packed)
            : new CompressorStreamFactory().createCompressorOutputStream(container, packed)) {
      out.write(
          "station,time,air_temperature (degC)\nKSLC,2024-01-01T00:00:00Z,1.5\n".getBytes(UTF_8));
      out.write("\n".repeat(16 * PIECE).getBytes(UTF_8));
    }
    FormatReader reader = FormatReaders.detect(ReaderOptions.DEFAULTS, guard);
    nanosPerReading = ParseGuard.SLICE_NANOS;
    Runnable leaveAtThirdSlice =
        () -> {
          if (++yields == 3) {
            guard.cancel();
          }
        };
    assertThatThrownBy(() -> read(leaveAtThirdSlice, () -> reader.read(packed.toByteArray())))
        .hasMessageContaining("cancelled");
    assertThat(yields).isEqualTo(3);
  }

  private static OutputStream zip(OutputStream out) throws IOException {
    var zip = new ZipOutputStream(out);
    zip.putNextEntry(new ZipEntry("a.csv"));
    return zip;
  }

  private void work(long nanos, long bytes) {
    cpuNanos += nanos;
    guard.checkpoint(bytes);
  }

  private void read(Runnable reader) {
    read(() -> yields++, reader);
  }

  private void read(Runnable yielding, Runnable reader) {
    guard.run(
        yielding,
        () -> {
          guard.read(reader);
          return true;
        });
  }
}
