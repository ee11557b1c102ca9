package org.mesohub.federation.query;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.mesohub.observation.station.Ledger;
import org.mesohub.storage.scan.AnswerMerge.Order;
import org.mesohub.storage.scan.Quality;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.Selection;

class FanOutPlanTest {
  @ParameterizedTest
  @CsvSource({
    "TMPF, KEEP, false",
    "TMPF, MARK, false",
    "TMPF table_date, KEEP, false",
    "TMPF table_date failed_checks, REMOVE, false",
    "failed_checks, KEEP, true",
    "Battery, KEEP, true"
  })
  void onlyVariablesThatAPeerMayRejectNeedVersions(
      String variables, Quality quality, boolean expected) {
    Query query =
        Query.builder(Selection.ALL)
            .variables(List.of(variables.split(" ")))
            .quality(quality)
            .build();

    assertThat(plan().needsVersions(query, Order.KEYS)).isEqualTo(expected);
  }

  private static FanOutPlan plan() {
    return FanOutPlan.of(
        List.of(),
        new TreeMap<>(),
        false,
        EditUnion.of(Ledger.EMPTY, null, () -> station -> false),
        Set.of(),
        0);
  }
}
