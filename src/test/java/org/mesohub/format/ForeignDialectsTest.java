package org.mesohub.format;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class ForeignDialectsTest {
  private static final String EXPECTED =
      "8/BULLF 2018-03-16T21:45:00Z SLAT=37.52 SLON=-110.73 SELV=1128.00 TMPF=57.10 SKNT=2.5 DRCT=180 GUST=7.1 PMSL=missing ALTI=29.88 DWPF=28.40 RELH=33.3 WTHR=1 P24I=0.01";

  private static final String MONGO =
      """
      SERVERRESPONSE{ "_id" : { "$oid" : "5ad2"} , "station" : "BULLF" , \
      "WeatherDate" : { "$date" : "2018-03-16T21:45:00.000Z"} , "MNET" : "8.00" , \
      "latitude" : "37.52" , "longitude" : "-110.73" , "elevation" : "1128.00" , \
      "temperature" : "57.10" , "SKNT" : "2.5" , "DRCT" : "180" , "GUST" : "7.1" , \
      "PMSL" : "-9999.00" , "altitude" : "29.88" , "DWPF" : "28.40" , "RELH" : "33.3" , \
      "WTHR" : "1" , "P24I" : "0.01"}\
      """;

  private static final String PYTHON =
      """
      {u'STN': u'BULLF', u'timestamp': u'2018-03-16 21:45:00', u'MNET': u'8.00', \
      u'_id': ObjectId('5ad2'), u'SLON': -110.73, u'SLAT': u'37.52', u'SELV': u'1128.00', \
      u'TMPF': u'57.10', u'SKNT': 2.5, u'DRCT': 180L, u'GUST': u'7.1', u'PMSL': -9999.0, \
      u'ALTI': u'29.88', u'DWPF': u'28.40', u'RELH': u'33.3', u'WTHR': 1, u'P24I': u'0.01\\n'}\
      """;

  private static final String TIME = "Fri Mar 16 21:45:00 UTC 2018";
  private static final String TABS =
      ("BULLF,"
              + TIME
              + ",8.0,37.52,-110.73,1128.00,57.10,2.5,180,7.1,-9999.0,29.88,28.40,33.3,1,0.01")
          .replace(',', '\t');

  static Stream<String> readable() {
    return Stream.of(
        MONGO,
        MONGO.replace("RESPONSE", "RESPONSE "),
        MONGO.replace(" , ", ",\r\n"),
        MONGO.replace("\"2018-03-16T21:45:00.000Z\"", "1521236700000"),
        PYTHON,
        "[" + PYTHON + "]",
        TABS,
        TABS + "\t\r\n");
  }

  static Stream<String> unreadable() {
    return Stream.of(
        "SERVERRESPONSE",
        "SERVERRESPONSE timeout",
        "No Result: database is down",
        "[ERROR] disk full",
        "{}",
        "{\"error\": \"busy\"}",
        "{".repeat(10_000),
        MONGO.replace("temperature", "temp"),
        MONGO.replace("57.10", "warm"),
        PYTHON.replace("SKNT", "TMPF"),
        TABS.replace("UTC", "IST"),
        TABS.replace("Fri", "Sat"),
        TABS.replace("\t180", ""));
  }

  @ParameterizedTest
  @MethodSource("readable")
  void every_dialect_gives_the_same_row(String message) {
    Collected read = read(message + "\nNo Result\n" + message);
    assertThat(read.reasons()).isEmpty();
    assertThat(read.rows()).containsExactly(EXPECTED, EXPECTED);
  }

  @ParameterizedTest
  @MethodSource("unreadable")
  void unreadable_text_is_reported_and_the_rows_around_it_are_kept(String text) {
    assertThat(read(text).rejects).hasSize(1);
    Collected read = read(PYTHON + "\n" + text + "\n" + TABS);
    assertThat(read.rejects).hasSize(1);
    assertThat(read.rows()).containsExactly(EXPECTED, EXPECTED);
  }

  @Test
  void a_document_cut_anywhere_is_reported() {
    for (String whole : List.of(MONGO, PYTHON)) {
      for (int end = 1; end < whole.length(); end++) {
        Collected read = read(whole.substring(0, end));
        assertThat(read.rejects).as(whole.substring(0, end)).isNotEmpty();
        assertThat(read.rows()).isEmpty();
      }
    }
  }

  @ParameterizedTest
  @CsvSource({
    "Fri Mar 16 17:45:00 PDT 2018,2018-03-17T00:45",
    "Sun Nov 04 01:30:00 PDT 2018,2018-11-04T08:30",
    "Sun Nov 04 01:30:00 PST 2018,2018-11-04T09:30",
    "Fri Mar 16 17:45:00 GMT+05:30 2018,2018-03-16T12:15"
  })
  void java_dates_are_converted_from_their_zone(String time, String utc) {
    assertThat(read(TABS.replace(TIME, time)).rows()).singleElement().asString().contains(utc);
  }

  @Test
  void strings_keep_escapes_and_braces() {
    assertThat(read(PYTHON.replace("BULLF", "M\\xe9t\\'o,}")).rows())
        .containsExactly(EXPECTED.replace("BULLF", "Mét'o,}"));
  }

  private static Collected read(String message) {
    var sink = new Collected();
    ForeignText.read(List.of(message.getBytes(UTF_8)), sink);
    return sink;
  }
}
