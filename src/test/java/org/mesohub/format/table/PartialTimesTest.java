package org.mesohub.format.table;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.mesohub.format.Recall;
import org.mesohub.format.TextInput;

/** Times that a title, another column or the sender completes. */
class PartialTimesTest {
  private static final String DAY = " 1 9.8 14.6 1:48p 1.7 11:57p 8.5 0.0 0.2 3.1 19.3 4:40 PM SE";

  private static TextInput table(String... lines) {
    return TextInput.of(lines).station("S").zone("UTC");
  }

  private static String summary(String month, String day) {
    return """
           Monthly Climatological Summary for %s

    NAME: Barn   CITY:   STATE:
           TEMPERATURE (°C), RAIN  (mm), WIND SPEED (km/hr)

                                HEAT COOL      AVG
        MEAN                    DEG  DEG       WIND            DOM
    DAY TEMP HIGH TIME LOW TIME DAYS DAYS RAIN SPEED HIGH TIME DIR
    --------------------------------------------------------------
    %s
     2
    --------------------------------------------------------------
        9.8 14.6 1 1.7 1 8.5 0.0 0.2 3.1 19.3 1 SE
    Max >=  32.0:  0
    """
        .formatted(month, day);
  }

  @ParameterizedTest
  @CsvSource({"OCT. 2021, .", "October 2021, .", "10/2021, .", "Okt 2021, ','"})
  void readsMonthlySummary(String month, String mark) {
    assertThat(table(summary(month, DAY.replace(".", mark))).rows())
        .singleElement()
        .asString()
        .contains(
            "2021-10-01T23:59",
            "air_temperature[Cel]/86400s=9.8",
            "maximum[Cel]/86400s=14.6",
            "minimum[Cel]/86400s=1.7",
            "amount[mm]/86400s=0.2",
            "wind_speed[km/h]/86400s=3.1",
            "gust[km/h]/86400s=19.3",
            "direction[deg]/86400s=135");
  }

  @Test
  void joinedSummariesKeepTheirMonthsAndUnits() {
    assertThat(
            table(summary("May 2021", DAY), summary("Jun 2021", DAY).replace("km/hr", "m/s"))
                .rows())
        .hasSize(2)
        .last()
        .asString()
        .contains("2021-06-01", "wind_speed[m/s]");
  }

  @Test
  void refusesYearlyAndShiftedSummaries() {
    assertThat(table(summary("year 2021", DAY)).refusal()).contains("yearly");
    assertThat(table(summary("May 2021", DAY.replace("8.5", ""))).refusal())
        .contains("line 10", "12 cells");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "date,time,x|2024-05-01,1:05,p|2024-05-01T13:05",
        "date,time|2024-05-01,12:05a|2024-05-01T00:05",
        "date,hour,x|2024-05-01,1,PM|2024-05-01T13:00",
        "date,hour,minute,x|2024-05-01,1,5,PM|2024-05-01T13:05",
        "AM/PM,date,time|P,2024-05-01,1:05|2024-05-01T13:05",
        "date,time,x|2024-05-01,13:05,PM|2024-05-01T13:05",
        "date,time,x|2024-05-01,1:05,P|2024-05-01T01:05"
      })
  void readsTwelveHourClocks(String headings, String cells, String time) {
    assertThat(table(headings + ",temp_c", cells + ",5").rows().get(0)).contains(time);
  }

  @Test
  void proposesTimesInParts() {
    assertThat(
            table("year,day,time,temp_c", "1999,1.92,22,5", "1999,1.96,23,5", "1999,2.00,24,6")
                .accept()
                .rows())
        .zipSatisfy(
            List.of("01T22:00", "01T23:00", "02T00:00"),
            (row, time) -> assertThat(row).contains("1999-01-" + time));
    assertThat(
            table("JAHR,MO,TG,HH,MM,temp_c", "1990,1,2,0,40,5", "1990,1,2,1,40,6")
                .accept()
                .rows()
                .get(1))
        .contains("1990-01-02T01:40");
  }

  @Test
  void asksForTheYear() {
    TextInput input = table("time,temp_c", "12/30 10:00,5", "12/31 11:00,6");
    assertThat(input.accept().refusal()).contains("no year", "2025 M/d");
    assertThat(input.timeFormat("2019 M/d").rows().get(1)).contains("2019-12-31T11:00");
    assertThat(table("date,temp_c", "30-Dec,5", "31-Dec,6").timeFormat("2019 d-MMM").rows().get(1))
        .contains("2019-12-31T23:59");
    assertThat(table(input.text() + "1/1 10:00,7").timeFormat("2019 M/d").refusal())
        .contains("another in line 4");
  }

  @Test
  void asksAgainForRememberedYear() {
    TextInput input = table("time,temp_c", "12/30 10:00,5");
    var recall =
        new Recall() {
          @Override
          public Map<String, String> settings() {
            return Map.of("timeformat", "timeFormat : 2019 M/d");
          }
        };
    assertThat(
            new TextInput(input.text(), input.hints(), input.answers().withRecords(any -> recall))
                .refusal())
        .contains("no year");
  }

  @Test
  void profileReadsIsoTimes() {
    assertThat(
            TextInput.of("sort_order,wmo,aifstime_utc,air_temp", "0,1,2023-05-31T10:30:00Z,4")
                .rows()
                .get(0))
        .contains("2023-05-31T10:30", "air_temperature[Cel]=4");
  }
}
