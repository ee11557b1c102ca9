package org.mesohub.node.web;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.Json;
import java.util.List;
import org.mesohub.api.NoticeCodec;
import org.mesohub.observation.notice.Argument;
import org.mesohub.observation.notice.Audience;
import org.mesohub.observation.notice.ChangeCode;
import org.mesohub.observation.notice.Code;
import org.mesohub.observation.notice.Codes;
import org.mesohub.observation.notice.FindingCode;
import org.mesohub.observation.notice.Notice;
import org.mesohub.observation.notice.PutCode;

/** How the pages word the node's notices. */
record WordingTasks(User user) {
  private static final String ENGLISH = "{units: 'english-mph'}";

  void argumentsAreInTheReadersTerms() throws Exception {
    Notice frozen =
        FindingCode.FIRST_AND_LAST.of(
            FindingCode.MEASURED.of(degrees(12, false)), degrees(15, false));
    assertThat(text(frozen, ENGLISH)).isEqualTo("53.6 °F at first, last 59 °F");
    assertThat(text(frozen, "{units: 'metric'}")).isEqualTo("12.0 °C at first, last 15.0 °C");
    assertThat(text(FindingCode.JUMP.of(degrees(0, false), degrees(-5, false)), ENGLISH))
        .isEqualTo("32 °F to 23 °F");
    assertThat(text(FindingCode.TOO_LOW.of("temperature", degrees(2, true)), ENGLISH))
        .isEqualTo("temperature about 3.6 °F too low");
    List<Argument> others =
        List.of(
            new Argument.Quantity(10, "m/s", "wind_speed", false, "10.0 m/s"),
            new Argument.Quantity(
                12.7, "mm", "lwe_thickness_of_precipitation_amount", false, "12.7 mm"),
            new Argument.Quantity(3, "mm", "leaf_growth", false, "3.0 mm"),
            new Argument.Variable("soil_temperature[[degF]]@-0.05#1/3600s"),
            new Argument.Variable("leaf_growth[]"),
            new Argument.Unit("Cel"),
            new Argument.Time(3_600_000_000L, "1970-01-01T01:00:00Z"));
    String reader = "{units: 'english-mph', zone: {label: 'UTC+2', offset: () => 7200}}";
    assertThat(text(FindingCode.MEASURED.of(others), reader))
        .isEqualTo(
            "22.4 mph, 0.5 in, 3.0 mm, soil temperature (1 h, 0.05 m deep, sensor 2, °F), leaf_growth, °C, 1970-01-01 03:00 UTC+2");
  }

  void remediesAreThoseOfThePages() throws Exception {
    assertThat(text(PutCode.IN_MEMBER.of("a.csv", PutCode.TIMES_READ_AS_UTC.of()), "{}"))
        .isEqualTo(
            "a.csv: times without an offset were read as UTC; set the “Time zone” if they are local");
    for (Code code : Codes.ALL) {
      Notice notice = code.of(code.template().names().toArray());
      assertThat(text(notice, "{}")).isEqualTo(notice.text(Audience.PAGE));
    }
  }

  void otherTextsStayAsTheyAre() throws Exception {
    String own = "the column 'air_temperature --zone 3 Cel {text}' is empty";
    assertThat(text(Notice.note(own), ENGLISH)).isEqualTo(own);
    assertThat(text(Json.encode(own), ENGLISH)).isEqualTo(own);
    for (String code : List.of("of_a_later_release", ChangeCode.UNKNOWN_EDIT.id())) {
      String notice = "{code: '%s', statement: 'it failed', remedy: 'retry'}".formatted(code);
      assertThat(text(notice, "{}")).isEqualTo("it failed; retry");
    }
  }

  void anErrorIsAssignedToItsControl() throws Exception {
    user.press("Stations").press("Add station").fill("Network", "inmet").fill("Station id", "NEW");
    for (List<String> labelAndName :
        List.of(List.of("Name", "name"), List.of("Station id", "id"))) {
      user.fill(labelAndName.get(0), "x".repeat(2_000)).press("Add station");
      user.browser()
          .until(
              "document.querySelector('dialog[open] [aria-invalid]')?.name === '%s'"
                  .formatted(labelAndName.get(1)));
      user.sees(labelAndName.get(0) + ": ", "is longer than");
    }
    user.press("Cancel");
  }

  void warningsOfReadsAreShownWithoutMovingThePage() throws Exception {
    Browser browser = user.browser();
    String header =
        NoticeCodec.json(
            List.of(Notice.note("a mere hint"), FindingCode.OVERVIEW_LACKS_ROWS.of("Gärten 100%")),
            Audience.URL);
    String box =
        "JSON.stringify(document.querySelector('main:not([hidden])').getBoundingClientRect())";
    user.press("History").sees("Uploaded");
    String before = browser.value(box);
    browser.value(
        """
        import('/pages/common/ask.js').then(async ({ fetched }) => {
          const real = window.fetch;
          window.fetch = async () => {
            window.fetch = real;
            return new Response('{}', { headers: { 'mesohub-notices': encodeURIComponent(%s) } });
          };
          await fetched('stats.json');
          await fetched('pages/session');
          return '';
        })\
        """
            .formatted(Json.encode(header)));
    assertThat(browser.text("#read-warnings"))
        .contains("Stations of Gärten 100% may be missing", "see the Cluster page.")
        .doesNotContain("hint", "mesohub");
    assertThat(browser.value(box)).isEqualTo(before);
    user.look("read-warnings").press("Stations").seesNo("Gärten");
  }

  private static Argument degrees(double value, boolean isDifference) {
    return new Argument.Quantity(value, "Cel", "air_temperature", isDifference, value + " °C");
  }

  private String text(Notice notice, String reader) throws Exception {
    return text(NoticeCodec.json(notice), reader);
  }

  private String text(String message, String reader) throws Exception {
    return user.browser()
        .value(
            "import('/pages/common/notices.js').then((all) => all.noticeText(%s, %s))"
                .formatted(message, reader));
  }
}
