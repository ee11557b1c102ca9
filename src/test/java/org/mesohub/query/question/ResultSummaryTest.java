package org.mesohub.query.question;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ResultSummaryTest {
  @Test
  void aPartnersNetworkIsPresentUnderItsBareName() {
    var result = new ResultSummary(1, Set.of("farm@north/A"), Set.of(), "");

    assertThat(result.absentNetworks(List.of("farm", "farm@north", "farm@south", "hill")))
        .containsExactly("farm@south", "hill");
  }
}
