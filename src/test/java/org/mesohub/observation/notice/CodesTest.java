package org.mesohub.observation.notice;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.mesohub.api.NoticeCodec;
import org.mesohub.observation.StationKey;

class CodesTest {
  private static final String COMMAND_OR_FLAG = "\\bmesohub [a-z]|(?<![\\w-])--[a-z{]";

  /** One of each type. */
  private static final List<Argument> SAMPLES =
      List.of(
          new Argument.Text("a $1 \\ text"),
          new Argument.Count(0),
          new Argument.Station(new StationKey("farm", "ROOF")),
          new Argument.Network("farm@lab"),
          new Argument.Variable("air_temperature[Cel]#1"),
          new Argument.Unit("[degF]"),
          new Argument.Quantity(-2.5, "Cel", "air_temperature", true, "-2.5 °C"),
          new Argument.Time(-1_000_000, "1969-12-31T23:59:59Z"),
          new Argument.Reworded("flag x7", Notice.note("the flag of wind")),
          Argument.of(List.of("a", 2)),
          Argument.of(FindingCode.JUMP.of(Notice.note("low"), 3)));

  private static Notice sample(Code code, int first) {
    return code.of(
        IntStream.range(0, code.template().names().size())
            .mapToObj(i -> SAMPLES.get((first + i) % SAMPLES.size()))
            .toArray());
  }

  @Test
  void the_samples_have_every_type() {
    assertThat(SAMPLES.stream().<Class<?>>map(Object::getClass))
        .containsExactlyInAnyOrder(Argument.class.getPermittedSubclasses());
  }

  @Test
  void every_code_is_filled_for_each_audience_and_survives_the_codec() {
    for (Code code : Codes.ALL) {
      for (int first = 0; first < SAMPLES.size(); first++) {
        Notice notice = sample(code, first).at("field");
        for (Audience audience : Audience.values()) {
          assertThat(notice.text(audience)).as(code.id()).doesNotContain("{", "}", "%s", "%d");
          assertThat(NoticeCodec.read(NoticeCodec.write(notice, audience))).isEqualTo(notice);
        }
      }
    }
  }

  @Test
  void no_two_codes_have_one_id() {
    assertThat(Codes.ALL.stream().map(Code::id)).doesNotHaveDuplicates();
  }

  @Test
  void what_the_pages_show_names_no_command_or_flag() {
    for (Code code : Codes.ALL) {
      assertThat(code.template().pattern()).as(code.id()).doesNotContainPattern(COMMAND_OR_FLAG);
      assertThat(code.template().remedy().page())
          .as(code.id())
          .doesNotContainPattern(COMMAND_OR_FLAG);
    }
  }
}
