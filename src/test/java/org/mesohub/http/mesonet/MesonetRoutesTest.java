package org.mesohub.http.mesonet;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import java.lang.reflect.Proxy;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.mesohub.api.AnswerStream;
import org.mesohub.api.NodeApi;
import org.mesohub.api.PreparedRead;
import org.mesohub.http.wire.mesonet.MesonetPlan.Step;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.query.context.Notices;
import org.mesohub.query.context.ReadContext;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.Selection;

class MesonetRoutesTest {
  private record Named() implements PreparedRead {
    @Override
    public long commit() {
      return 1;
    }

    @Override
    public AnswerName name() {
      return AnswerName.lasting("rows");
    }

    @Override
    public Future<AnswerStream> begin() {
      throw new UnsupportedOperationException();
    }

    @Override
    public void close() {}
  }

  private static final NodeApi NODE =
      (NodeApi)
          Proxy.newProxyInstance(
              NodeApi.class.getClassLoader(),
              new Class<?>[] {NodeApi.class},
              (self, method, values) -> Future.succeededFuture(new Named()));

  private static List<PreparedRead> readsOfAllVariables(boolean latest) {
    var step = new Step(Query.of(Selection.ALL), latest, null);
    List<Step> steps = Collections.nCopies(VariableDictionary.variables().size(), step);
    return MesonetRoutes.prepare(
            ReadContext.of(NODE, Notices.acceptingFailures()), steps, Map.of(), false)
        .result()
        .list();
  }

  @Test
  void theLatestValuesOfAllVariablesArePreparedUpFrontButAsManySeriesAreDeferred() {
    assertThat(readsOfAllVariables(true)).isNotEmpty().allMatch(read -> read.name() != null);
    assertThat(readsOfAllVariables(false)).isNotEmpty().allMatch(read -> read.name() == null);
  }
}
