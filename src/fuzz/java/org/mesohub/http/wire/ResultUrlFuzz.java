package org.mesohub.http.wire;

import com.code_intelligence.jazzer.junit.FuzzTest;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.MethodSource;
import org.mesohub.http.wire.edr.EdrRequest;
import org.mesohub.http.wire.report.ReportParams;
import org.mesohub.http.wire.statistics.StatisticsParams;
import org.mesohub.storage.scan.InvalidQueryException;
import org.mesohub.weather.statistics.StatisticsOptions;
import org.mesohub.weather.statistics.StatisticsRequest;
import org.mesohub.weather.statistics.index.IndexRequest;

/** Queries of statistics, indices, reports and EDR. */
class ResultUrlFuzz {
  private static final long NOW = 1_521_239_400_000_000L;

  static Stream<byte[]> seeds() {
    return Stream.of(
            "var=air_temperature&stat=mean,p90&every=hour-of-day&by=network&from=2017&to=2018-03",
            "var=precipitation_1h&stat=sum&every=month&normals&zone=Europe/Oslo&day-starts=07:00",
            "index=all&base-period=1991-2020&departure&max-missing=3,15&units=english",
            "index=FD,CDD,Rx3day,R2.5mm,GDD10C,LastFrost&every=season&normals",
            "index=hot=count(TX>30C),spells6(TN<p10),window5(RR),sum(RR>=1mm)&every=month",
            "index=ET0,ETrs&every=day&accumulate&wind-height=10&from=yesterday&base=10&cap=30",
            "station=1/KSLC&month=2018-02&base-period=1991-2020&zone=local&units=metric",
            "coords=POINT(-111.9 40.7)&within=20&within-units=km&limit=3&level=1/10",
            "coords=MULTIPOLYGON(((0 0,1 0,1 1,0 0)))&datetime=2018-03-16T22:00:00Z/..",
            "bbox=-112,40,-111,41&datetime=../2018-03-16T22:00:00%2B01:00&f=GeoJSON")
        .map(text -> text.getBytes(StandardCharsets.UTF_8));
  }

  @MethodSource("seeds")
  @FuzzTest
  void any_text_is_a_request_or_an_invalid_query(byte[] input) {
    String text = new String(input, StandardCharsets.ISO_8859_1);
    succeedsOrIsInvalid(() -> new StatisticsRequest(options(text), NOW));
    succeedsOrIsInvalid(() -> {
      var indices = new IndexRequest(options(text), NOW);
      new StatisticsRequest(indices.statistics(), NOW);
      indices.columns();
      indices.check(List.of());
    });
    succeedsOrIsInvalid(() -> ReportParams.request(ReportParams.parse(text), NOW).validate());
    for (EdrRequest.Kind kind : EdrRequest.Kind.values()) {
      succeedsOrIsInvalid(() -> new EdrRequest(kind, Params.parse(text)));
    }
  }

  private static StatisticsOptions options(String text) {
    return StatisticsParams.options(StatisticsParams.parse(text));
  }

  private static void succeedsOrIsInvalid(Runnable parsing) {
    try {
      parsing.run();
    } catch (InvalidQueryException expected) {
      // as it should be
    }
  }
}
