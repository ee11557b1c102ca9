package org.mesohub.format.binary.parquet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.Seeds;
import org.mesohub.format.Collected;
import org.mesohub.format.FormatException;
import org.mesohub.format.FormatReader;
import org.mesohub.format.FormatReaders;
import org.mesohub.format.ReaderOptions;
import org.mesohub.format.SourceHints;
import org.mesohub.format.binary.container.Converted;
import org.mesohub.format.binary.container.Exports;
import org.mesohub.format.read.ForwardingSink;
import org.mesohub.http.wire.erddap.FileType;

@Tag("long")
class ParquetReaderTest {
  private static final String MANY =
      "select 'S' || i % 7 as station, 'id' || i as id, i * 3 as n,"
          + " case when i % 5 > 0 then i + 0.25::double end as x from range(ROWS) t(i)";

  @TempDir Path folder;

  private static Converted convert(byte[] file) {
    return Converted.of(file, ParquetReader::new);
  }

  private byte[] duckDb(String query, String options) throws Exception {
    Path file = folder.resolve("table.parquet");
    try (Connection connection = DriverManager.getConnection("jdbc:duckdb:");
        Statement statement = connection.createStatement()) {
      statement.execute("copy (%s) to '%s' (format parquet%s)".formatted(query, file, options));
    }
    return Files.readAllBytes(file);
  }

  @Test
  void own_output_is_converted_with_its_units() {
    assertThat(convert(Exports.of(FileType.parquet)).csv()).isEqualTo(Exports.CSV);
    assertThat(convert(Exports.of(FileType.parquetWMeta)).csv()).isEqualTo(Exports.CSV);
  }

  @Test
  void every_codec_and_encoding_of_duckdb_gives_the_same_table() throws Exception {
    var expected = new StringBuilder("station,id,n,x\n");
    for (int i = 0; i < 9_000; i++) {
      expected.append("S%d,id%d,%d,%s\n".formatted(i % 7, i, 3 * i, i % 5 > 0 ? i + ".25" : ""));
    }
    for (String codec : List.of("uncompressed", "snappy", "zstd", "gzip", "lz4_raw")) {
      for (String version : List.of("v1", "v2")) {
        byte[] file =
            duckDb(
                MANY.replace("ROWS", "9000"),
                ", compression %s, parquet_version %s, row_group_size 4096"
                    .formatted(codec, version));
        assertThat(convert(file).csv()).as(codec + version).isEqualTo(expected.toString());
      }
    }
    byte[] brotli = duckDb("select 1 as x", ", compression brotli");
    assertThatThrownBy(() -> convert(brotli)).hasMessageContainingAll("BROTLI", "snappy");
  }

  @Test
  void logical_types_keep_their_meaning() throws Exception {
    Converted converted =
        convert(
            duckDb(
                """
                select timestamptz '2024-05-01 14:00:00+02' as a, timestamp '2024-05-01 12:00' as b,
                  [1, 2] as list, timestamp_ns '2024-05-01 12:00:01' as c,
                  timestamp_ms '1969-12-31 23:59:59.5' as d, {'p': 1, 'q': 2} as pair,
                  date '2024-05-01' as e, time '12:30' as f, 18.1::float as g,
                  -18.50::decimal(5, 2) as h, -1.5::decimal(30, 3) as i,
                  4000000000::uinteger as j, 'nan'::double as k, 'x'::blob as raw, '''=1' as l
                """,
                ""));
    assertThat(converted.csv())
        .isEqualTo(
            """
            a (UTC),b,c,d,e,f,g,h,i,j,k,l
            2024-05-01T12:00:00Z,2024-05-01 12:00:00,2024-05-01 12:00:01,\
            1969-12-31 23:59:59.500000,2024-05-01,12:30:00,18.1,-18.50,-1.500,4000000000,,'=1
            """);
    assertThat(converted.sink().warnings)
        .containsExactly("skipped nested or binary Parquet columns: list, pair, raw");
  }

  @Test
  void int96_is_utc() {
    assertThat(convert(ParquetFiles.int96(2_460_432, 36_000_000_000_000L)).csv())
        .isEqualTo("x\n2024-05-01T10:00:00Z\n");
  }

  @Test
  void a_zone_does_not_shift_int96() {
    byte[] file = ParquetFiles.int96(2_460_432, 36_000_000_000_000L);
    SourceHints hints =
        SourceHints.NONE
            .withZone(ZoneId.of("America/Denver"))
            .withMapping("station : A\ntime = x\nstamp[]!text = x");

    Collected read =
        Collected.of(ReaderOptions.DEFAULTS.withHints(hints), r -> r.feed(file, 0, file.length));

    assertThat(read.rows())
        .containsExactly("default/A 2024-05-01T10:00:00Z stamp[]!text=2024-05-01T10:00:00Z");
    assertThat(read.warnings).anyMatch(one -> one.contains("INT96 timestamps are UTC"));
  }

  @Test
  void truncation_fails() {
    byte[] file = Exports.of(FileType.parquet);
    for (int length = 1; length < file.length; length += 7) {
      byte[] cut = Arrays.copyOf(file, length);
      assertThatThrownBy(() -> convert(cut)).isInstanceOf(FormatException.class);
    }
  }

  @Test
  void damage_gives_a_table_or_a_format_exception() throws Exception {
    int failures = 0;
    for (String version : List.of("v1", "v2")) {
      byte[] file =
          duckDb(
              MANY.replace("ROWS", "60"), ", compression uncompressed, parquet_version " + version);
      for (long seed = 1; seed <= Seeds.count(400, 1_000); seed++) {
        var random = new Random(seed);
        byte[] damaged = file.clone();
        int at = random.nextInt(file.length - 4);
        Arrays.fill(damaged, at, at + 1 + random.nextInt(4), (byte) random.nextInt(256));
        try {
          convert(damaged);
        } catch (FormatException e) {
          failures++;
        } catch (RuntimeException | OutOfMemoryError e) {
          throw new AssertionError(version + ", seed " + seed, e);
        }
      }
    }
    assertThat(failures).isGreaterThan(200);
  }

  @Test
  void a_refused_reservation_passes_unchanged() {
    byte[] file = Exports.of(FileType.parquet);
    for (int allowed = 0; allowed < 3; allowed++) {
      var failure = new IllegalStateException("no memory");
      int[] left = {allowed};
      FormatReader reader =
          FormatReaders.detect(
              ReaderOptions.DEFAULTS,
              new ForwardingSink(new Collected()) {
                @Override
                public void reserve(long bytes) {
                  if (left[0]-- == 0) {
                    throw failure;
                  }
                }
              });
      assertThatThrownBy(() -> reader.read(file)).isSameAs(failure);
    }
  }
}
