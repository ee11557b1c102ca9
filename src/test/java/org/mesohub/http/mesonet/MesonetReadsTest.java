package org.mesohub.http.mesonet;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import org.junit.jupiter.api.Test;
import org.mesohub.http.wire.mesonet.MesonetPlan.Rows;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.Selection;

class MesonetReadsTest {
  private static boolean defersAllVariables(boolean latest) {
    var step = new Rows(Query.of(Selection.ALL), latest, null);
    return MesonetReads.areTooMany(
        Collections.nCopies(VariableDictionary.variables().size(), step));
  }

  @Test
  void theLatestValuesOfAllVariablesArePreparedUpFrontButAsManySeriesAreDeferred() {
    assertThat(defersAllVariables(true)).isFalse();
    assertThat(defersAllVariables(false)).isTrue();
  }
}
