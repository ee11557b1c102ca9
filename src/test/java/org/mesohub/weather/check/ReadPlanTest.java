package org.mesohub.weather.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.mesohub.observation.Day;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;

class ReadPlanTest {
  private static final TimeRange DAYS = new TimeRange(0, 10 * Day.MICROS);
  private static final Set<String> VARIABLES = Set.of("air_temperature");

  /** On the equator, 299.9 km apart and across the date line. */
  private static CheckedSite site(int number) {
    double east = Math.IEEEremainder(170 + 2.697 * number, 360);
    var key = new StationKey("n", "" + number);
    return new CheckedSite(key, TimeRange.ALL, DAYS, 0, east, 0, VARIABLES, 24);
  }

  @Test
  void neighboursOfNeighboursAreReadUpToTheFullRadius() {
    List<CheckedSite> all = IntStream.range(0, 15).mapToObj(ReadPlanTest::site).toList();
    var budget = new CheckSuite.Budget(ReadPlan.GROUP_HOURS_MAX, 30, false);

    List<ReadPlan> plans = ReadPlan.of(all, List.of(site(3), site(10)), VARIABLES, DAYS, budget);

    assertThat(plans.get(0).needed())
        .map(all::indexOf)
        .containsExactlyInAnyOrder(1, 2, 3, 4, 5, 8, 9, 10, 11, 12);
  }

  @Test
  void manyShortRecordsMakeSeveralGroups() {
    var hour = new TimeRange(0, Day.MICROS / 24);
    List<CheckedSite> all =
        IntStream.range(0, 2_000)
            .mapToObj(i ->
                new CheckedSite(
                    new StationKey("n", "" + i),
                    TimeRange.ALL,
                    hour,
                    0,
                    i / 20.0,
                    0,
                    VARIABLES,
                    24))
            .toList();

    List<ReadPlan> plans =
        ReadPlan.of(all, all, VARIABLES, hour, new CheckSuite.Budget(10_000, 30, false));

    // The budget is 400 kB, and a series takes 1 kB.
    assertThat(plans).allSatisfy(plan -> assertThat(plan.needed()).hasSizeLessThan(400));
    assertThat(plans.stream().flatMap(plan -> plan.checked().stream()))
        .containsExactlyInAnyOrderElementsOf(all);
  }
}
