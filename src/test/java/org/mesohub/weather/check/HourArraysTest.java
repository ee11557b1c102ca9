package org.mesohub.weather.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import org.junit.jupiter.api.Test;

class HourArraysTest {
  @Test
  void a_long_array_is_charged_for_the_whole_regions_that_it_occupies() {
    var charged = new ArrayList<Long>();
    var arrays = new HourArrays(charged::add);

    float[] year = arrays.allocate(8_760);
    arrays.grow(year, 35 * 8_760);
    arrays.allocate(24);

    assertThat(charged).containsExactly(35_040L, 2L << 20, (2L << 20) + 96);
  }
}
