package org.mesohub.node.warmup;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.mesohub.http.wire.statistics.StatisticsParams;
import org.mesohub.observation.Column;
import org.mesohub.weather.statistics.Aggregation;
import org.mesohub.weather.statistics.HeapWorkspace;
import org.mesohub.weather.statistics.StatisticsRequest;

class WarmupRequestsTest {
  @Test
  void noRequestOfAllStationsAsksForTheSummariesOfASampledVariable() {
    assertThat(readsSummaries("/stats.csv?var={a}&stat=mean&every=month")).isTrue();
    assertThat(WarmupRequests.TEMPLATES)
        .filteredOn(
            line -> line.matches("/stats.*var=\\{a}.*") && !line.matches(".*(station|where)=.*"))
        .isNotEmpty()
        .noneMatch(WarmupRequestsTest::readsSummaries);
  }

  private static boolean readsSummaries(String template) {
    String query =
        template
            .substring(template.indexOf('?') + 1)
            .replace("{a}", "relative_humidity")
            .replaceAll("&(from|to)=[^&]*", "");
    var request = new StatisticsRequest(StatisticsParams.options(StatisticsParams.parse(query)), 0);
    var columns = List.of(Column.decimal("relative_humidity", 0, "%"));
    return !new Aggregation(request, columns, List.of(), new HeapWorkspace())
        .summaries()
        .recipes(request.query())
        .isEmpty();
  }
}
