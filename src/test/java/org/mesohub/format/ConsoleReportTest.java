package org.mesohub.format;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.mesohub.format.table.heading.ColumnNames;
import org.mesohub.observation.ClockReading;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.Timestamps;

class ConsoleReportTest {
  private static ConsoleReport read(String query) {
    Map<String, String> fields = new HashMap<>();
    for (String pair : query.split("&", -1)) {
      fields.put(pair.split("=", 2)[0], pair.split("=", 2)[1]);
    }
    return ConsoleReport.read(
        fields,
        new StationKey("home", "SHED"),
        ClockReading.of(Timestamps.parse("2024-05-01T12:00:30.5Z")),
        SensorRecords.NONE);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          tempf=54.3&windspdmph_avg2m=2 | air_temperature[[degF]]=54.3 wind_speed[[mi_i]/h]/120s=2
          tempinf=70&temp1f=60&humidity2=50 | channel1_temperature[[degF]]=60 channel2_humidity[%]=50 indoor_temperature[[degF]]=70
          tempf=-9999&humidity=&winddir=-- | air_temperature[[degF]]=- relative_humidity[%]=- wind_from_direction[deg]=-
          baromabsin=24.7&baromrelin=24.7 | surface_air_pressure[[in_i'Hg]]=24.7
          absbaromin=24.7&baromin=30 | air_pressure_at_mean_sea_level[[in_i'Hg]]=30 surface_air_pressure[[in_i'Hg]]=24.7
          rainin=1&hourlyrainin=2 | reported_hourlyrainin[]=2 reported_rainin[]=1
          yearlyrainin=2 | precipitation_gauge_total[[in_i]]=2
          totalrainin=&yearlyrainin=2 | precipitation_gauge_total[[in_i]]=- reported_rain_yearly[[in_i]]=2
          dailyrainin=1&drain_piezo=2 | precipitation_since_local_midnight[[in_i]]=1 precipitation_since_local_midnight[[in_i]]#1=2
          wh90batt=3.2&wh80batt=3.1&wh65batt=0 | battery_voltage[V]=3.2 wh65batt[]=0 wh80batt[V]=3.1
          soiltempf=1&soiltemp2f=2 | soil_temperature[[degF]]=1 soil_temperature[[degF]]#1=2
          outtemp=6.3&UV=919&dailyrain=2 | air_temperature[Cel]=6.3 precipitation_since_local_midnight[mm]=2 uv_raw[]=919
          mt=5N1x38&sensor=01&tempf=80 | air_temperature[[degF]]=80
          mt=tower&sensor=02&tempf=70&baromin=28 | sensor02_temperature[[degF]]=70 surface_air_pressure[[in_i'Hg]]=28
          leak_ch1=0&ID=1&PASSKEY=2&apiKey=3&TMPF=4&temperature=5&latitude=6&model=7&note=x&a b=8 | leak_ch1[]=0 reported_TMPF[]=4 reported_latitude[]=6 reported_temperature[]=5
          visibility=5&24hourrainin=0.1&3hrain=2 | reported_3hrain[]=2 reported_rain_24_hours[[in_i]]=0.1 visibility_in_air[[nmi_i]]=5
          softwaretype=weewx-5.4.0&soilmoisture=60 | reported_soilmoisture[]=60
          soilmoisture=60 | volume_fraction_of_water_in_soil[%]=60
          """)
  void names_become_columns(String query, String expected) {
    assertThat(
            read(query).row().columns().stream()
                .map(cells ->
                    ColumnNames.describe(cells.column())
                        + "="
                        + (cells.isPresent(0) ? Collected.cell(cells, 0) : "-"))
                .collect(Collectors.joining(" ")))
        .isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({
    "dateutc=2016-1-4 21:2:35, 2016-01-04T21:02:35Z, false",
    "dateutc=2024-05-01T13:00:00+02:00, 2024-05-01T11:00:00Z, false",
    "dateutc=now, 2024-05-01T12:00:30Z, false",
    "tempf=1, 2024-05-01T12:00:30Z, false",
    "dateutc=now&mt=5N1x31, 2024-05-01T12:00:00Z, false",
    "dateutc=2000-01-01 00:03:00, 2024-05-01T12:00:30Z, true",
    "dateutc=2036-02-07 06:28:16, 2024-05-01T12:00:30Z, true",
    "dateutc=2024-00-00 00:00:00, 2024-05-01T12:00:30Z, true"
  })
  void an_impossible_time_is_replaced_by_that_of_the_arrival(
      String query, String time, boolean isWrong) {
    ConsoleReport report = read(query);
    assertThat(Timestamps.format(report.row().timeMicros()[0])).isEqualTo(time);
    assertThat(report.hasWrongClock()).isEqualTo(isWrong);
  }
}
