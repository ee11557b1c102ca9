package org.mesohub.observation.station;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import org.junit.jupiter.api.Test;
import org.mesohub.observation.station.Description.Field;

class DescriptionTest {
  private static final Description ALTA = Description.of("40.50", "-111.6", "2660", "Alta", "UT");

  private static Description with(Field only, String text) {
    return Description.from(field -> field == only ? text : "");
  }

  @Test
  void an_update_leaves_omitted_fields_and_equal_numbers_as_they_are() {
    var update = Description.of("40.5", "-111.7", "", "Collins", "", "US");

    assertThat(ALTA.updatedBy(update))
        .isEqualTo(Description.of("40.50", "-111.7", "2660", "Collins", "UT", "US"));
    assertThat(ALTA.withoutChangesOf(update))
        .isEqualTo(Description.of("40.50", "", "2660", "", "UT"));
  }

  @Test
  void texts_are_compared_as_text_even_if_they_look_like_numbers() {
    assertThat(with(Field.NAME, "1").updatedBy(with(Field.NAME, "1.0")).get(Field.NAME))
        .isEqualTo("1.0");
  }

  @Test
  void a_fallback_fills_only_unknown_fields() {
    assertThat(Description.of("1", "2").orElse(ALTA))
        .isEqualTo(Description.of("1", "2", "2660", "Alta", "UT"));
  }

  @Test
  void a_position_is_replaced_as_a_whole() {
    assertThat(ALTA.withPositionOf(Description.of("1", "2", "", "Other")))
        .isEqualTo(Description.of("1", "2", "", "Alta", "UT"));
  }

  @Test
  void only_the_name_is_normalized() {
    assertThat(Description.of("", "", "", " Alta \t Top ", "N  Y").normalized())
        .isEqualTo(Description.of("", "", "", "Alta Top", "N  Y"));
  }

  @Test
  void texts_are_limited_in_bytes_and_time_zones_must_exist() {
    assertThat(with(Field.STATUS, "é".repeat(128)).fault()).isNull();
    assertThat(with(Field.STATUS, "é".repeat(129)).fault())
        .startsWith("a text is longer than 256 bytes");
    assertThat(with(Field.TIME_ZONE, "America/Denver").fault()).isNull();
    assertThat(with(Field.TIME_ZONE, "Mars/Olympus").fault())
        .startsWith("time zone 'Mars/Olympus' is not known");
  }

  @Test
  void central_angles_cross_the_antimeridian_and_the_pole() {
    assertThat(Located.centralAngle(0, 179, 0, -179)).isCloseTo(Math.toRadians(2), within(1e-12));
    assertThat(Located.centralAngle(60, 10, 80, -170)).isCloseTo(Math.toRadians(40), within(1e-12));
  }
}
