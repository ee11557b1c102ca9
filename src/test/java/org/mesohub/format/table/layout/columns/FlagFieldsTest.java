package org.mesohub.format.table.layout.columns;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mesohub.format.NetcdfFile.CHAR;
import static org.mesohub.format.NetcdfFile.DOUBLE;
import static org.mesohub.format.NetcdfFile.FLOAT;

import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.mesohub.format.Collected;
import org.mesohub.format.NetcdfFile;
import org.mesohub.format.ReaderOptions;
import org.mesohub.format.SourceHints;

/** The quality flags of tables, from each source of a scheme. */
class FlagFieldsTest {
  private static final String PLAIN = "station,time,temp_c,air_temperature_qc";
  private static final Pattern FLAG = Pattern.compile("air_temperature_qc\\S*!text=(\\S+)");

  private static Collected read(byte[] file, String network, String mapping) {
    return Collected.of(
        ReaderOptions.DEFAULTS
            .withDefaultNetwork(network)
            .withHints(SourceHints.NONE.withMapping(mapping)),
        reader -> reader.feed(file, 0, file.length));
  }

  private static Collected table(String heading, String network, String mapping, String... codes) {
    var text = new StringBuilder(heading + "\n");
    for (int i = 0; i < codes.length; i++) {
      text.append(heading.startsWith("network") ? network + "," : "");
      text.append("A,2024-05-01T1%d:00Z,12.5,%s\n".formatted(i, codes[i]));
    }
    return read(text.toString().getBytes(UTF_8), network, mapping);
  }

  private static List<String> flags(Collected read) {
    return read.rows().stream()
        .flatMap(row -> FLAG.matcher(row).results())
        .map(m -> m.group(1))
        .toList();
  }

  @Test
  void unknownCodesAreStoredAsGivenAndReported() {
    Collected read = table(PLAIN, "farm", "", "0", "1", "4", "bad", "good", "X");
    assertThat(flags(read)).containsExactly("0", "1", "4", "bad", "good", "X");
    assertThat(read.warnings)
        .satisfiesExactly(
            unknown -> assertThat(unknown).contains("'0', '1', '4' of", "pass", "failed : "),
            assumed -> assertThat(assumed).contains("'X' of", "MADIS"));
  }

  @Test
  void numbersAreSynopticsOnlyInItsExportedRows() {
    assertThat(flags(table(PLAIN, "153", "", "1"))).containsExactly("passed:1");
    String keyed = "network," + PLAIN;
    assertThat(flags(table(keyed, "153", "", "0", "1"))).containsExactly("0", "passed:1");
    assertThat(flags(table(keyed, "153", "", "3"))).containsExactly("3");
    assertThat(flags(table(keyed, "153", "", "1", "1", "4")))
        .containsExactly("passed:1", "passed:1", "passed:4");
    assertThat(flags(table(keyed, "153", "", "", "1"))).containsExactly("1");
    String mixed = keyed + "\n7,A,2024-05-01T10:00Z,1,0\n153,A,2024-05-01T10:00Z,1,3\n";
    assertThat(flags(Collected.of(mixed))).containsExactly("0", "3");
    String own = "network,station,time,air_temperature[Cel],air_temperature_qc";
    assertThat(flags(table(own, "153", "", "1"))).containsExactly("passed:1");
    assertThat(flags(table(own + "[]!text", "153", "", "1", "passed:1", "failed:0")))
        .containsExactly("1", "passed:1", "failed:0");
  }

  @ParameterizedTest
  @CsvSource({"temp_c,temp_c_qc", "temp_c,temp_flag", "Temp (°C),QC Temp"})
  void flagsBelongToTheColumnThatTheirHeadingNames(String values, String heading) {
    assertThat(flags(table("station,time," + values + "," + heading, "farm", "", "bad")))
        .containsExactly("bad");
  }

  @Test
  void codesUnderASourcesOwnHeadingAreNeitherMadisNorSynoptic() {
    Collected read = table("network,station,time,temp_c,temp_flag", "153", "", "B", "3", "", "bad");
    assertThat(flags(read)).containsExactly("passed:B", "passed:3", "bad");
    assertThat(read.warnings).singleElement().asString().contains("'3', 'B' of", "pass");
  }

  @Test
  void flagsTakeTheLevelOfTheirValues() {
    String heading = "station,time,air_temperature[Cel]@9,air_temperature_qc";
    String mapping =
        "station = $1\ntime = $2\nair_temperature[Cel]@9 = $3\nair_temperature_qc = $4";
    for (String one : List.of("", mapping)) {
      assertThat(table(heading, "farm", one, "bad").rows().get(0))
          .contains("air_temperature_qc[]@9!text=bad");
    }
  }

  @Test
  void aMappingDeclaresCodes() {
    String columns = "station = station\ntime = time\nTMPF = t\nair_temperature_qc = q\n";
    for (Collected read :
        List.of(
            table(
                PLAIN,
                "farm",
                "failed : 3, 4\npassed : suspect",
                "1",
                "4.0",
                "X",
                "suspect",
                "bad"),
            table(
                "station,time,t,q",
                "153",
                columns + "failed q : 4\npassed q : suspect",
                "1",
                "4",
                "X",
                "suspect",
                "bad"))) {
      assertThat(flags(read))
          .containsExactly("passed:1", "failed:4", "passed:X", "passed:suspect", "bad");
      assertThat(read.warnings).isEmpty();
    }
  }

  @Test
  void codesThatWouldHaveNoEffectAreRefused() {
    assertThatThrownBy(() -> table(PLAIN, "farm", "failed temp_c : 4", "1"))
        .hasMessageContaining("no column of flags");
    assertThatThrownBy(() -> table("station,time,temp_c,other", "farm", "failed : 4", "1"))
        .hasMessageContaining("without a column of flags");
    assertThatThrownBy(() -> table(PLAIN, "farm", "failed : 4\npassed : 4", "1"))
        .hasMessageContaining("as failed and as passed");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          flag_values,0b,1b,2b,4b | good bad estimated odd       | passed:0 failed:1 passed:2 3 4
          flag_values,1b,2b,3b,4b | pass not_evaluated suspect fail | 0 passed:1 passed:2 failed:3 failed:4
          flag_masks,1b,2b,4b     | interpolated spike low_battery | passed:0 passed:1 failed:2 failed:3 4
          """)
  void nccsvFlagsFollowTheirMeanings(String codes, String meanings, String expected) {
    var text =
        new StringBuilder(
            """
            *GLOBAL*,Conventions,"CF-1.6, NCCSV-1.2"
            station,*SCALAR*,A
            time,*DATA_TYPE*,String
            time,units,yyyy-MM-dd'T'HH:mm:ssZ
            temp,*DATA_TYPE*,float
            temp,units,degree_C
            temp,ancillary_variables,status
            status,*DATA_TYPE*,byte
            status,%s
            status,flag_meanings,%s
            *END_METADATA*
            time,temp,status
            """
                .formatted(codes, meanings));
    for (int code = 0; code < 5; code++) {
      text.append("2024-05-01T1%d:00:00Z,12.5,%d\n".formatted(code, code));
    }
    Collected read = read((text + "*END_DATA*\n").getBytes(UTF_8), "farm", "");
    assertThat(String.join(" ", flags(read))).isEqualTo(expected);
  }

  @Test
  void theAggregateFlagOfQartodDecides() {
    var file =
        new NetcdfFile(1)
            .variable("id", CHAR, 1, "cf_role", "timeseries_id")
            .variable("time", DOUBLE, 1, "units", "hours since 2024-05-01")
            .variable("temp", FLOAT, 1, "units", "degree_C", "ancillary_variables", "spike all")
            .variable("spike", FLOAT, 1, "standard_name", "spike_test_quality_flag")
            .variable("all", FLOAT, 1, "standard_name", "aggregate_quality_flag")
            .record("id", "A", "time", 1.0, "temp", 12.5f, "spike", 3f, "all", 1f)
            .record("id", "A", "time", 2.0, "temp", 13.5f, "spike", 1f, "all", 4f);
    assertThat(flags(read(file.bytes(), "farm", ""))).containsExactly("passed:1", "failed:4");
  }

  @Test
  void synopticsChecksFailInAnyNetwork() {
    String response =
        """
        {"STATION":[{"STID":"A","OBSERVATIONS":{"air_temp_value_1":{"value":1.0,
          "date_time":"2018-03-16T21:00:00Z","qc":{"status":"failed","qc_flags":[3]}}}}],
         "UNITS":{"air_temp":"Celsius"}}
        """;
    assertThat(flags(Collected.of(response))).containsExactly("failed:3");
  }
}
