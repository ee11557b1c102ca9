package org.mesohub.format.table.layout.providers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mesohub.format.table.layout.providers.ArchiveRows.column;
import static org.mesohub.format.table.layout.providers.ArchiveRows.rows;

import org.junit.jupiter.api.Test;
import org.mesohub.format.TextInput;

public class GhcnhTest {
  public static final String PSV =
      """
      STATION|Station_name|DATE|Year|Month|Day|Hour|Minute|LATITUDE|LONGITUDE|ELEVATION|temperature|temperature_Measurement_Code|temperature_Quality_Code|temperature_Source_Code|wind_direction|visibility|ceiling_height|pressure_3hr_change|pressure_3hr_change_Measurement_Code|sky_cover_summation_1|sky_cover_summation_baseht_1|precipitation_6_hour|precipitation_5_minute|snow_depth|REM
      USW00000001|A FIELD|2024-03-05T11:53:00|2024|03|05|11|53|41.5|-93.25|290.0|-1.2||5|343|270|16.093|610|1.2|7|BKN:07;07|610|2.5|0.3|80|MET 2" HAIL
      USW00000001|A FIELD|2024-03-05T12:53:00|2024|03|05|12|53|41.5|-93.25|-999.9|||||999||22000||||||-9999||
      """;

  /** Hourly rows of one element, each with its value, measurement code, quality code and source. */
  private static TextInput element(String station, String name, String... cells) {
    var lines = new String[cells.length + 1];
    lines[0] =
        "%s|Year|Month|Day|Hour|Minute|X|X_Measurement_Code|X_Quality_Code|X_Source_Code"
            .formatted(station)
            .replace("X", name);
    for (int i = 0; i < cells.length; i++) {
      lines[i + 1] = "USW00000001|2024|3|5|" + i + "|0|" + cells[i];
    }
    return TextInput.of(lines);
  }

  @Test
  void elementsHaveTheirUnitsAndPeriods() {
    assertThat(rows(TextInput.of(PSV)))
        .containsExactly(
            "USW00000001 2024-03-05T11:53:00Z SLAT=41.5 SLON=-93.25 SELV=290.0 air_temperature[Cel]=-1.2"
                + " air_temperature_qc=passed:5 DRCT=270 visibility_in_air[km]=16.093 cloud_ceiling[m]=610"
                + " air_pressure_change[hPa]/10800s=-1.2 sky_cover_text=BKN cloud_base_altitude[m]=610"
                + " rain[mm]/21600s=2.5 rain[mm]/300s=0.3 surface_snow_thickness[mm]=80",
            "USW00000001 2024-03-05T12:53:00Z SLAT=41.5 SLON=-93.25");
  }

  @Test
  void aQualityCodeMeansWhatItsSourceSays() {
    TextInput input =
        element(
            "STATION",
            "temperature",
            "1||5|343",
            "1||5|223",
            "1||1|343",
            "1||1|345",
            "1||ck|343",
            "1||A|343",
            "1||6|343",
            "1|||343");
    assertThat(column(input, "air_temperature_qc"))
        .containsExactly(
            "passed:5",
            "failed:5",
            "passed:1",
            "failed:1",
            "failed:ck",
            "passed:A",
            "failed:6",
            "-");
  }

  @Test
  void theFirstReleaseHasLongCodesAndCapitalChecks() {
    String[] cells = {"1||9-Missing|343", "1||C|343", "1||K|343"};
    assertThat(column(element("Station_ID", "temperature", cells), "air_temperature_qc"))
        .containsExactly("-", "failed:C", "failed:K");
    assertThat(column(element("STATION", "temperature", cells), "air_temperature_qc"))
        .containsExactly("-", "passed:C", "failed:K");
  }

  @Test
  void tracesAndAccumulations() {
    TextInput input =
        element(
            "STATION",
            "precipitation",
            "0.0|2-Trace|5|343",
            "0.0|T||382",
            "|2||343",
            "0.0|Z||382",
            "9.0|12|A|382",
            "3.0|I|1|223");
    assertThat(column(input, "rain[mm]/3600s"))
        .containsExactly("0.0001", "0.0001", "0.0001", "0.0", "9.0", "3.0");
    assertThat(column(input, "rain_qc/3600s"))
        .containsExactly("passed:5", "-", "-", "-", "failed:A", "failed:1+condition-I");
  }

  @Test
  void aSelectionWithoutAttributesIsKnownByItsIds() {
    String heading = "STATION,DATE,temperature";
    assertThat(rows(TextInput.of(heading, "USW00000001,2024-03-05T11:53:00,-1.2")))
        .containsExactly("USW00000001 2024-03-05T11:53:00Z air_temperature[Cel]=-1.2");
    assertThat(TextInput.of(heading, "ROOF,2024-03-05T11:53:00Z,29.8").refusal()).contains("unit");
    assertThat(
            TextInput.of(heading + ",temperature_quality_code", "ROOF,2024-03-05T11:53:00Z,29.8,1")
                .refusal())
        .contains("unit");
  }
}
