package org.mesohub.forward.query;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.mesohub.query.AnswerMerge.Order;
import org.mesohub.query.Quality;
import org.mesohub.query.Query;
import org.mesohub.query.Selection;
import org.mesohub.station.Ledger;

class FanOutPlanTest {
  @ParameterizedTest
  @CsvSource({
    "TMPF, KEEP, false, false",
    "TMPF, MARK, false, true",
    "TMPF table_date, KEEP, false, true",
    "TMPF table_date failed_checks, REMOVE, false, true",
    "failed_checks, KEEP, true, true",
    "Battery, KEEP, true, true"
  })
  void onlyOlderPeersSendVersionsForChecksAndTableDates(
      String variables, Quality quality, boolean current, boolean older) {
    Query query =
        Query.builder(Selection.ALL)
            .variables(List.of(variables.split(" ")))
            .quality(quality)
            .build();

    assertThat(plan(false).needsVersions(query, Order.KEYS)).isEqualTo(current);
    assertThat(plan(true).needsVersions(query, Order.KEYS)).isEqualTo(older);
  }

  private static FanOutPlan plan(boolean olderRules) {
    return FanOutPlan.of(
        List.of(),
        new TreeMap<>(),
        false,
        olderRules,
        false,
        EditUnion.of(Ledger.EMPTY, null, () -> station -> false),
        Set.of(),
        0);
  }
}
