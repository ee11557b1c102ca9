package org.mesohub.format.binary.container;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.mesohub.format.Collected;
import org.mesohub.format.FormatException;
import org.mesohub.format.FormatReaders;
import org.mesohub.format.ReaderOptions;
import org.mesohub.format.TextInput;
import org.mesohub.format.read.ForwardingSink;
import org.mesohub.format.table.mapping.ColumnOrigin;
import org.mesohub.observation.ValueKind;
import org.sqlite.SQLiteConfig;

class WeewxDatabaseReaderTest {
  private static final String NAMES = "dateTime,usUnits,interval,outTemp,rain,ET,UV";
  private static final List<String> ROWS =
      List.of(
          "1714564800,1,5,50.5,0.01,0.002,NULL",
          "1714565400,16,10,10.5,0.02,NULL,NULL",
          "1714565700,17,5,NULL,0.2,0.1,NULL");
  private static final String ARCHIVE =
      "CREATE TABLE archive (%s); INSERT INTO archive VALUES (%s);"
          .formatted(NAMES, String.join("),(", ROWS));
  private static final String DUMP = NAMES + "\n" + String.join("\n", ROWS);

  @TempDir Path folder;

  @AfterEach
  void no_temporary_file_remains() {
    assertThat(folder).isEmptyDirectory();
  }

  private byte[] database(String statements) throws Exception {
    Path file = folder.resolve("weewx.sdb");
    try (var database = new SQLiteConfig().createConnection("jdbc:sqlite:" + file);
        var sql = database.createStatement()) {
      sql.executeUpdate("PRAGMA synchronous=OFF;" + statements);
    }
    byte[] bytes = Files.readAllBytes(file);
    Files.delete(file);
    return bytes;
  }

  private Collected read(byte[] bytes) {
    return read(bytes, ReaderOptions.DEFAULTS);
  }

  private Collected read(byte[] bytes, ReaderOptions options) {
    return Collected.of(
        options.withHints(TextInput.of().station("W").hints()).withTemporary(folder),
        reader -> reader.feed(bytes, 0, bytes.length));
  }

  private void assertRefused(byte[] bytes, String message) {
    assertThatThrownBy(() -> read(bytes))
        .isInstanceOf(FormatException.class)
        .hasMessageContaining(message);
  }

  @Test
  void each_row_has_its_own_units_and_interval() throws Exception {
    Collected all = read(database(ARCHIVE));

    assertThat(all.rows())
        .containsExactly(
            "default/W 2024-05-01T12:00:00Z TMPF=50.5 lwe_thickness_of_precipitation_amount[[in_i]]/300s=0.01 ET[[in_i]]=0.002",
            "default/W 2024-05-01T12:10:00Z air_temperature[Cel]=10.5 lwe_thickness_of_precipitation_amount[cm]/600s=0.02",
            "default/W 2024-05-01T12:15:00Z lwe_thickness_of_precipitation_amount[mm]/300s=0.2 ET[mm]=0.1");
    assertThat(all.batches.get(0).columns()).hasSize(7);
    assertThat(all.warnings).isEmpty();
  }

  @Test
  void archives_dumps_and_messages_give_the_same_rows() throws Exception {
    byte[] bytes = database(ARCHIVE);
    List<String> rows = read(bytes).rows();

    assertThat(read(Archives.zstd(Archives.tar(Archives.files("weewx.sdb", bytes)))).rows())
        .isEqualTo(rows);
    for (String dump :
        List.of(
            "Garden station\n\n" + DUMP,
            DUMP.replace("NULL", ""),
            DUMP.replace(',', '\t'),
            DUMP.replace("NULL", "\\N"))) {
      assertThat(TextInput.of(dump).station("W").read().rows()).isEqualTo(rows);
    }
    String message =
        "{'dateTime':1714564800,'usUnits':1,'interval':5,'outTemp':50.5,'rain':0.01,'ET':0.002}";
    assertThat(TextInput.of(message.replace('\'', '"')).station("W").read().rows())
        .containsExactly(rows.get(0));
  }

  @Test
  void the_station_and_the_unit_system_are_never_guessed() {
    assertThat(TextInput.of(DUMP).refusal()).contains("--station");
    Collected all = TextInput.of(DUMP.replace(",16,", ",2,")).station("W").read();
    assertThat(all.rowCount()).isEqualTo(2);
    assertThat(all.reasons()).singleElement().asString().contains("usUnits");
  }

  @Test
  void corrections_leave_the_other_columns_to_the_unit_system() {
    TextInput dump = TextInput.of(DUMP).station("W");
    assertThat(
            dump.mapping("columns : detected", "ignore : ET", "pond[Cel] = outTemp").rows().get(1))
        .endsWith("Z pond[Cel]=10.5 lwe_thickness_of_precipitation_amount[cm]/600s=0.02");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"columns : detected", "time = dateTime", "columns : detected\ntime = dateTime"})
  void a_mapping_that_a_later_row_contradicts_gets_a_warning(String lines) {
    TextInput dump =
        TextInput.of(DUMP)
            .station("W")
            .mapping(lines, "ignore : rain", "air_temperature[degF] = outTemp");
    assertThat(dump.read().warnings)
        .filteredOn(text -> text.startsWith("weewx has"))
        .singleElement()
        .asString()
        .contains("'outTemp' in Cel");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "dateTime,usUnits,interval,outTemp,ET\n1714564800,17,5,10,0.1",
        "{\"dateTime\":1714564800,\"usUnits\":17,\"outTemp\":10,\"ET\":0.1}"
      })
  void a_running_series_keeps_its_column_until_it_is_answered(String text) {
    TextInput input = TextInput.of(text).station("W").stored("ET");
    assertThat(input.rows().get(0)).endsWith("air_temperature[Cel]=10 ET[]=0.1");
    assertThat(input.ask().questions()).hasSize(1);
    assertThat(input.accept().rows().get(0)).endsWith("ET[mm]=0.1");
    var inches =
        input
            .answers()
            .withLines(
                ColumnOrigin.ANSWER,
                (network, names) -> names.contains("time") ? "" : "ET[in] = ET");
    assertThat(new TextInput(input.text(), input.hints(), inches).rows().get(0))
        .endsWith("ET[mm]=0.1");
    assertThat(input.mapping("columns : detected", "ET[in] = ET").read().warnings)
        .anyMatch(warning -> warning.contains("'ET' in mm"));
  }

  @Test
  void added_columns_are_read_as_in_a_plain_table() {
    assertThat(
            TextInput.of(
                    "network,station,dateTime,usUnits,interval,temp_C,UV,leafWet1",
                    "n,W,1714564800,1,5,3,\\N,\\N",
                    "n,W,1714565100,1,5,4,\\N,\\N",
                    "n,W,1714565400,1,5,5,2,7")
                .read())
        .satisfies(all ->
            assertThat(all.rows().get(2)).startsWith("n/W").contains("air_temperature[Cel]=5"))
        .satisfies(all ->
            assertThat(all.batches.get(0).columns())
                .allMatch(one -> one.column().kind() == ValueKind.DECIMAL));
  }

  @Test
  void a_mapping_sees_the_empty_columns_of_a_database() throws Exception {
    byte[] bytes = database(ARCHIVE + "UPDATE archive SET outTemp = NULL");
    var hints = TextInput.of().station("W").mapping("time = dateTime", "tips[] = $5").hints();
    Collected all =
        Collected.of(
            ReaderOptions.DEFAULTS.withHints(hints), reader -> reader.feed(bytes, 0, bytes.length));
    assertThat(all.rows().get(0)).endsWith("tips[]=0.01");
  }

  @Test
  void the_sink_can_abort_the_scans_before_the_first_row() throws Exception {
    byte[] bytes = database(ARCHIVE + "INSERT INTO archive SELECT * FROM archive;".repeat(10));
    var sink =
        new ForwardingSink(new Collected()) {
          @Override
          public void checkpoint(long unpackedBytes) {
            throw new IllegalStateException("aborted after " + unpackedBytes);
          }
        };
    var reader = FormatReaders.detect(ReaderOptions.DEFAULTS.withTemporary(folder), sink);
    assertThatThrownBy(() -> reader.read(bytes)).hasMessage("aborted after 0");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "CREATE TABLE other (a)",
        "CREATE TABLE archive (dateTime, b)",
        "CREATE VIEW archive AS SELECT 1 dateTime, 1 usUnits, 5 interval",
        "CREATE VIRTUAL TABLE archive USING rtree(dateTime, usUnits, interval)",
        "CREATE TABLE archive (dateTime, usUnits, interval, rain AS (1))"
      })
  void other_databases_are_refused(String schema) throws Exception {
    assertRefused(database(schema), "an SQLite database without weewx's archive");
  }

  @Test
  void a_damaged_database_fails_whole() throws Exception {
    byte[] bytes = database(ARCHIVE);
    for (int length : new int[] {50, 4096, bytes.length - 1}) {
      assertRefused(Arrays.copyOf(bytes, length), "damaged or truncated");
    }
    bytes[4096 + 4]--; // the number of rows in the table's page
    assertRefused(bytes, "damaged or truncated");
  }

  @Test
  void cells_the_schema_and_unpacked_bytes_are_limited() throws Exception {
    assertRefused(database(ARCHIVE + "UPDATE archive SET UV = zeroblob(20000)"), "too large");
    var views = new StringBuilder("BEGIN;");
    for (int i = 0; i < 1600; i++) {
      views.append("CREATE VIEW v%d AS SELECT 1;".formatted(i));
    }
    assertRefused(database(ARCHIVE + views + "COMMIT"), "too large");
    byte[] bytes = database(ARCHIVE);
    assertThatThrownBy(() -> read(bytes, new ReaderOptions(10, "default", 50)))
        .hasMessageContaining("limits.putBytesMax");
  }

  @Test
  void wal_mode_gets_a_warning() throws Exception {
    Collected all = read(database("PRAGMA journal_mode=WAL;" + ARCHIVE));

    assertThat(all.rowCount()).isEqualTo(3);
    assertThat(all.warnings).singleElement().asString().contains("-wal file");
  }

  @Test
  void the_extremes_of_a_covered_day_are_read_from_its_daily_table() throws Exception {
    String days =
        """
        CREATE TABLE archive (dateTime, usUnits, interval, outTemp);
        INSERT INTO archive VALUES (1714525200, 16, 60, 10.5), (1714694400, 16, 60, 11.5);
        CREATE TABLE archive_day_outTemp (dateTime, min, max, sumtime);
        INSERT INTO archive_day_outTemp VALUES (1714521600, -0.3, 22.1, 86400), (1714608000, 5.5, 17.5, 3600);
        """;
    assertThat(read(database(days)).rows())
        .hasSize(3)
        .contains(
            "default/W 2024-05-01T23:59:00Z air_temperature_minimum[Cel]/86400s=-0.3 air_temperature_maximum[Cel]/86400s=22.1");
  }
}
