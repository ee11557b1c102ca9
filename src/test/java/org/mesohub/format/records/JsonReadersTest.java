package org.mesohub.format.records;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mesohub.format.records.Inputs.faults;
import static org.mesohub.format.records.Inputs.read;
import static org.mesohub.format.records.Inputs.refused;
import static org.mesohub.format.records.Inputs.rows;
import static org.mesohub.format.records.Inputs.station;

import java.nio.charset.StandardCharsets;
import java.time.ZoneId;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.mesohub.format.BatchWriter;
import org.mesohub.format.ByteBuilder;
import org.mesohub.format.Collected;
import org.mesohub.format.FormatReader;
import org.mesohub.format.FormatReaders;
import org.mesohub.format.JsonWriter;
import org.mesohub.format.NdjsonWriter;
import org.mesohub.format.ReaderOptions;
import org.mesohub.format.RowStyle;
import org.mesohub.format.SourceHints;
import org.mesohub.format.read.BatchFiller;
import org.mesohub.format.source.synoptic.SynopticReaderTest;
import org.mesohub.observation.Column;
import org.mesohub.observation.VariableDictionary;

@Tag("long")
public class JsonReadersTest {
  public static final String OWN =
      """
      [
      {"network":"rt","station":"A","time":"2024-05-01T12:00:00Z","commit":3,"source":"x.csv","TMPF":35.60,"RELH":null},
      {"network":"rt","station":"A","time":"2024-05-01T12:00:00.250Z","failed_checks[]!text":"RELH:range"},
      {"network":"rt","station":"Zürich","time":"2024-05-01T12:05:00Z","gain[dB]@-0.5#2/60s!float32":1.0E-10,"a[]!text":"007","b[]!text":"NA","c[]!text":"null","d[]!text":null,"e[]!text":"'=1\\r\\n\\"x\\""}
      ]
      """;

  public static final String ERDDAP =
      """
      {
        "table": {
          "columnNames": ["network", "station", "time", "air_temperature_1h_9m", "code", "salt"],
          "columnTypes": ["String", "String", "String", "double", "String", "double"],
          "columnUnits": [null, null, "UTC", "degree_C", null, "1e-3"],
          "rows": [
            ["rt", "A", "2024-05-01T12:00:00Z", 18.5, "12", null],
            ["rt", "A", "2024-05-01T13:00:00Z", null, "NA", 35.1]
          ]
        }
      }
      """;

  public static final String GEO =
      """
      {"type": "FeatureCollection",
       "propertyNames": ["station", "time", "air_temperature"],
       "propertyUnits": [null, "UTC", "degree_F"],
       "features": [
      {"type": "Feature", "geometry": {"type": "Point", "coordinates": [-111.85,40.77,1465.0]},
       "properties": {"station": "A", "time": "2024-05-01T12:00:00Z", "air_temperature": 65.3}},
      {"type": "Feature", "geometry": null,
       "properties": {"station": "B", "time": "2024-05-01T12:00:00Z", "air_temperature": 60.0}}
       ], "bbox": [-111.85, 40.77, -111.85, 40.77]}
      """;

  public static final String FLAT =
      """
      {"station":"A","time":"2024-05-01T12:00:00Z","temp_c":18.5}
      {"time":"2024-05-01T13:00:00Z","station":"A","temp_c":null,"wind":{"speed_ms":"3.2"}}
      """;

  private static final String KEY =
      "{\"network\":\"rt\",\"station\":\"A\",\"time\":\"2024-05-01T12:00:00Z\"";
  private static final String ROW = "rt/A 2024-05-01T12:00:00Z";

  @Test
  void own_rows_keep_digits_texts_and_missing_cells_and_lose_their_provenance() {
    assertThat(rows(OWN))
        .containsExactly(
            ROW + " TMPF=35.60 RELH=missing",
            "rt/A 2024-05-01T12:00:00.250000Z",
            "rt/Zürich 2024-05-01T12:05:00Z gain[dB]@-0.5#2/60s!float32=1.0E-10 a[]!text=007"
                + " b[]!text=NA c[]!text=null d[]!text=missing e[]!text='=1\r\n\"x\"");
  }

  @Test
  void layout_and_byte_order_mark_do_not_matter() {
    String objects = OWN.substring(2, OWN.length() - 2);

    assertThat(
            List.of(
                OWN.replace("\n", ""),
                "\uFEFF" + OWN.replace("\n", "\r\n"),
                OWN.replace(",\"", ",\n    \"").replace("\":", "\": "),
                objects,
                objects.replace("},\n", "}\n"),
                objects.replace("},\n", "}")))
        .allSatisfy(text -> assertThat(rows(text)).isEqualTo(rows(OWN)));
    assertThat(rows("[\n]\n")).isEmpty();
  }

  @Test
  void random_rows_come_back_as_they_were_written() {
    List<Column> columns =
        Stream.of("TMPF", "x[m/s]@9#1", "y[K]/60s!float32", "z[]!text")
            .map(label -> VariableDictionary.byLabel(label).orElseThrow())
            .toList();
    List<String> texts =
        List.of("", " ", "NaN", "None", "1.0", "\\", "\"", "é😀", "\n", "\0", "=", "{");
    for (int seed = 0; seed < 20; seed++) {
      var random = new Random(seed);
      var written = new Collected();
      var filler = new BatchFiller(ReaderOptions.DEFAULTS, written);
      columns.forEach(filler::column);
      for (int row = 0; row < 600; row++) {
        filler.startRow();
        filler.decimal(0, random.nextLong() % 1_000_000_000_000_000_000L, random.nextInt(18));
        filler.missing(row == 0 ? 1 : 1 + random.nextInt(3));
        if (row == 0 || random.nextBoolean()) {
          filler.float32(
              2, (float) (random.nextGaussian() * Math.pow(10, random.nextInt(70) - 40)));
          filler.text(3, texts.get(random.nextInt(texts.size())).repeat(1 + random.nextInt(2)));
        }
        byte[] ids = {(byte) ('A' + random.nextInt(26)), 'n'};
        filler.endRow(filler.stations.intern(ids, 0, 1, 1, 2), random.nextLong(1L << 51));
      }
      filler.flush();
      BatchWriter writer =
          seed % 2 == 0 ? new JsonWriter(columns, RowStyle.DEFAULT) : new NdjsonWriter(columns);
      var out = new ByteBuilder(1024);
      writer.head(out);
      written.batches.forEach(batch -> writer.rows(batch, 0, batch.rows(), out));
      writer.tail(out);

      assertThat(rows(out.toString())).as("seed %d", seed).isEqualTo(written.rows());
    }
  }

  @Test
  void a_bad_value_costs_its_cell_and_a_bad_key_its_row() {
    Collected read =
        read(
            String.join(
                "\n",
                KEY + ",\"TMPF\":1.2.3,\"RELH\":55,\"SKNT\":NaN,\"DRCT\":0.1234567890123456789}",
                KEY.replace("2024-05-01T12:00:00Z", "noon") + ",\"RELH\":56}",
                "17",
                KEY + ",\"TMPF\":[1]}",
                KEY + ",\"RELH\":null}"));

    assertThat(read.rows())
        .containsExactly(
            ROW + " RELH=55 SKNT=missing DRCT=0.12345678901234568", ROW + " RELH=missing");
    assertThat(faults(read))
        .containsExactly(
            "row 2: time 'noon' is not a timestamp within 1800 to 2199",
            "row 3: the row is not a JSON object",
            "row 4: TMPF '[1]' is not a number",
            "cell 1: TMPF '1.2.3' is not a number");
  }

  @Test
  void a_name_of_the_products_tables_without_a_unit_points_to_another_file_type() {
    String line = "{\"station\":\"A\",\"time\":\"2024-05-01T12:00:00Z\",\"air_temperature\":5.5}\n";

    refused(line, "state no units", "'air_temperature' has no unit");
  }

  @Test
  void every_truncation_fails() {
    for (String whole : List.of(OWN, ERDDAP, GEO, KEY + "}")) {
      for (int end = 1; end < whole.strip().length(); end++) {
        refused(whole.substring(0, end), "truncated");
      }
    }
  }

  @Test
  void a_streamed_query_response_needs_its_end() {
    String start = "{\"header\":{\"commit\":\"1\",\"columns\":[]}}\n" + KEY + ",\"TMPF\":55.04}\n";

    assertThat(rows(start + "{\"end\":{}}\n")).containsExactly(ROW + " TMPF=55.04");
    refused(start, "truncated");
  }

  @Test
  void the_objects_of_the_2018_contract_are_read() {
    String object =
        "{\"STN\":\"KSLC\",\"TIMESTAMP\":\"2018-03-16 22:10:00\",\"MNET\":\"1.00\",\"TMPF\":\"35.60\","
            + "\"SKNT\":\"-9999.00\",\"GUST\":\"NULL\"}";

    assertThat(rows(object + "," + object.replace("KSLC", "WBB")))
        .containsExactly(
            "1/KSLC 2018-03-16T22:10:00Z TMPF=35.60 SKNT=missing",
            "1/WBB 2018-03-16T22:10:00Z TMPF=35.60 SKNT=missing");
  }

  @Test
  void flat_objects_are_read_like_a_plain_csv() {
    List<String> csv =
        rows(
            "station,time,temp_c,wind_speed_ms\nA,2024-05-01T12:00:00Z,18.5,\nA,2024-05-01T13:00:00Z,,3.2\n");
    String array = "[" + FLAT.replace("}\n{", "},{") + "]";

    assertThat(csv).hasSize(2);
    assertThat(rows(FLAT)).isEqualTo(csv);
    assertThat(rows(array)).isEqualTo(csv);
    assertThat(rows("{\"count\":2,\"data\":" + array + ",\"next\":null}")).isEqualTo(csv);
    assertThat(rows(FLAT.replace("station", "STATION").replace("time", "DATE"))).isEqualTo(csv);
    assertThat(read(FLAT).notes).contains("'temp_c' is air_temperature[Cel]");
    assertThat(read("{\"data\":" + array + ",\"forecast\":[1]}").warnings)
        .containsExactly("the rows are in 'data'; 'forecast' is not read");
  }

  @Test
  void options_and_mappings_supply_what_objects_lack() {
    String local = "[{\"when\":\"2024-05-01 12:00\",\"temp\":65.3}]";
    SourceHints hints = station("A").withZone(ZoneId.of("America/Denver"));

    refused(local, "--station", "--zone", "'temp' has no unit");
    assertThat(rows(local.replace("temp", "temp_f"), hints))
        .containsExactly("default/A 2024-05-01T18:00:00Z TMPF=65.3");
    assertThat(rows(local, hints.withMapping("time = when\nair_temperature[K] = temp")))
        .containsExactly("default/A 2024-05-01T18:00:00Z air_temperature[K]=65.3");
    assertThat(rows(KEY.replace("Z", "") + ",\"TMPF\":1}", hints))
        .containsExactly("rt/A 2024-05-01T18:00:00Z TMPF=1");
    refused(KEY + ",\"TMPF\":1}", station("B"), "--station does not apply");
    refused(FLAT, hints.withMapping("separator : ;"), "separator", "do not apply to JSON");
  }

  @Test
  void a_key_that_first_appears_late_is_stored_and_faults_keep_their_lines() {
    String row = "{\"station\":\"A\",\"time\":%d,\"temp_c\":%s}\n";
    var text = new StringBuilder();
    for (int i = 0; i < 20_000; i++) {
      text.append(row.formatted(1_714_564_800 + i, i == 19_000 ? "\"hot\",\"rh\":55" : "18.5"));
    }

    Collected read = Collected.of(text.toString());

    assertThat(read.rows()).hasSize(20_000);
    assertThat(read.rows().get(19_000)).isEqualTo("default/A 2024-05-01T17:16:40Z RELH=55");
    assertThat(faults(read)).containsExactly("cell 19001: temp_c 'hot' is not a number");
  }

  @Test
  void rows_keep_their_order_when_their_form_changes() {
    assertThat(rows(KEY + ",\"TMPF\":1}" + KEY + ",\"temp_c\":2}" + KEY + ",\"TMPF\":3}"))
        .containsExactly(ROW + " TMPF=1", ROW + " air_temperature[Cel]#1=2", ROW + " TMPF=3");
  }

  @Test
  void other_encodings_are_read() {
    String text = KEY + ",\"site[]!text\":\"Zürich\"}";

    assertThat(Stream.of(StandardCharsets.ISO_8859_1, StandardCharsets.UTF_16))
        .allSatisfy(charset ->
            assertThat(Collected.of(text.getBytes(charset)).rows())
                .containsExactly(ROW + " site[]!text=Zürich"));
  }

  @Test
  void an_erddap_table_has_its_units_and_types() {
    List<String> expected =
        List.of(
            ROW + " air_temperature[Cel]@9/3600s=18.5 code[]!text=12",
            "rt/A 2024-05-01T13:00:00Z code[]!text=NA salt[1e-3]=35.1");

    assertThat(rows(ERDDAP)).isEqualTo(expected);
    assertThat(rows(ERDDAP + ERDDAP.replace("degree_C", "K")))
        .hasSize(4)
        .last()
        .isEqualTo(expected.get(1));
    assertThat(faults(read(ERDDAP.replace("\"12\", ", ""))))
        .containsExactly("row 7: row has 5 fields, expected 6");
    refused(ERDDAP.replace("\"UTC\", ", ""), "6 columnNames but 5 columnUnits");
    refused(
        "{\"table\":{\"columnNames\":[\"time\",\"x\"],\"rows\":[],\"columnUnits\":[null,\"m\"]}}",
        "columnUnits before its rows");
  }

  @Test
  void geojson_features_have_their_positions() {
    assertThat(rows(GEO))
        .containsExactly(
            "default/A 2024-05-01T12:00:00Z TMPF=65.3 SLON=-111.85 SLAT=40.77 SELV=1465.0",
            "default/B 2024-05-01T12:00:00Z TMPF=60.0");
    refused("{\"type\": \"MultiPoint\", \"coordinates\": [[1,2]]}", "only positions");
    refused(GEO.replace("\"bbox\"", "\"crs\":{\"name\":\"EPSG:3857\"},\"bbox\""), "WGS 84");
  }

  @Test
  void json_lines_without_units_or_names_name_the_formats_that_have_them() {
    String row = "[\"rt\", \"A\", \"2024-05-01T12:00:00Z\", 18.5]\n";
    String names = "[\"network\", \"station\", \"time\", \"air_temperature\"]\n";

    refused(KEY + ", \"air_temperature\":18.5}\n", "no unit", ".json, .csvp or .nccsv");
    refused(names + row, "no unit", ".json, .csvp or .nccsv");
    refused(row + row, ".jsonlCSV", ".json, .csvp or .nccsv");
    assertThat(rows(names.replace("air_temperature", "temp_c") + row))
        .containsExactly(ROW + " air_temperature[Cel]=18.5");
  }

  @Test
  void what_has_no_rows_is_named() {
    refused("[{\"a\":1}]", "the JSON has no rows", "'a'");
    refused(
        "{\"error\": {\"code\": 404, \"message\": \"No such station\"}}",
        "JSON",
        "No such station");
    refused("{\"SUMMARY\":{\"RESPONSE_MESSAGE\":\"Invalid token\"}}", "Synoptic", "Invalid token");
    refused(
        "Error {\n    code=404;\n    message=\"Not Found: Your query produced no matching results.\";\n}\n",
        "'Error {'");
    refused(FLAT.replace("18.5}", "18.5"), "misplaced");
  }

  @Test
  void synoptic_responses_keep_their_reader() {
    byte[] b = SynopticReaderTest.SERIES.getBytes(StandardCharsets.UTF_8);
    FormatReader reader = FormatReaders.detect(ReaderOptions.DEFAULTS, new Collected());
    assertThat(reader.read(b)).isEqualTo("synoptic");
  }
}
