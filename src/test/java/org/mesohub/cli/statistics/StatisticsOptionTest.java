package org.mesohub.cli.statistics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.json.JsonObject;
import java.lang.reflect.Field;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.mesohub.grpc.QuestionCodec;
import org.mesohub.grpc.StatisticsCodec;
import org.mesohub.http.OpenApi;
import org.mesohub.http.wire.Params;
import org.mesohub.http.wire.statistics.StatisticsParams;
import org.mesohub.proto.v1.StatsHeader;
import org.mesohub.proto.v1.StatsRequest;
import org.mesohub.query.question.Question;
import org.mesohub.storage.scan.InvalidQueryException;
import org.mesohub.weather.statistics.StatisticsOption;
import org.mesohub.weather.statistics.StatisticsOptions;
import org.mesohub.weather.statistics.StatisticsRequest;
import org.mesohub.weather.statistics.index.IndexColumn;
import org.mesohub.weather.statistics.index.IndexRequest;
import picocli.CommandLine;

/** Walks the declared options through every interface. */
class StatisticsOptionTest {
  private static final String STATS = "var=TMPF,wind&stat=gdd,rose";
  private static final JsonObject PATHS = new JsonObject(OpenApi.text()).getJsonObject("paths");
  private static final String INDICES = "index=ET0,TX90p";

  /** A valid value, other than the default, of each option that is not a switch. */
  private static final Params SAMPLES =
      Params.parse(
          "from=2001&to=2002&var=DWPF&stat=min,max&every=month&zone=solar&day-starts=07:00&units=english"
              + "&min-coverage=1&cadence=1h&base=1&cap=2&sectors=4&speeds=1,2.5&as-of=7&by=all&index=FD,SU"
              + "&base-period=1961-1990&max-missing=1,2&wind-height=2.5");

  static Stream<Arguments> options() {
    return Stream.of(false, true)
        .flatMap(ofIndices ->
            StatisticsOption.of(ofIndices).stream()
                .map(one -> Arguments.of(one.name(), ofIndices, one)));
  }

  private static StatisticsOptions parse(String query) {
    return StatisticsParams.options(StatisticsParams.parse(query));
  }

  private static String sample(StatisticsOption option) {
    return option.name() + (option.type() == boolean.class ? "" : "=" + SAMPLES.get(option.name()));
  }

  private static String cacheKey(boolean ofIndices, String more) {
    return ofIndices
        ? new IndexRequest(parse(INDICES + "&" + more), 0).cacheKey()
        : new StatisticsRequest(parse(STATS + "&" + more), 0).cacheKey();
  }

  @ParameterizedTest(name = "{0}, of indices: {1}")
  @MethodSource("options")
  void survivesEveryCodecAndChangesTheCacheKey(
      String name, boolean ofIndices, StatisticsOption option) {
    StatisticsOptions fromUrl = parse(sample(option));
    assertThat(StatisticsOption.given(fromUrl))
        .as("set by its entry in SAMPLES")
        .containsExactly(option);

    var read = new StatsRead(null, ofIndices);
    new CommandLine(read).parseArgs("--" + sample(option));
    for (StatsRequest message :
        List.of(
            read.request(),
            QuestionCodec.relayed(new Question.Statistics(fromUrl, 0)).getStatistics())) {
      StatisticsOptions decoded = StatisticsCodec.options(message);
      assertThat(StatisticsOption.given(decoded)).containsExactly(option);
      assertThat(option.get(decoded)).isEqualTo(option.get(fromUrl));
    }
    assertThat(cacheKey(ofIndices, sample(option))).isNotEqualTo(cacheKey(ofIndices, ""));
    assertThat(
            PATHS
                .getJsonObject(ofIndices ? "/indices.{format}" : "/stats.{format}")
                .getJsonObject("get")
                .getJsonArray("parameters"))
        .extracting(one -> ((JsonObject) one).getString("name"))
        .containsOnlyOnce(name);
    if (option.help(!ofIndices).isEmpty() && !name.equals("sectors")) {
      assertThatThrownBy(() -> cacheKey(!ofIndices, sample(option)))
          .isInstanceOf(InvalidQueryException.class)
          .hasMessageContaining(name);
    }
  }

  @Test
  void noTwoOptionsHaveTheSameCacheKey() {
    for (boolean ofIndices : List.of(false, true)) {
      assertThat(StatisticsOption.of(ofIndices))
          .extracting(one -> cacheKey(ofIndices, sample(one)))
          .doesNotHaveDuplicates();
    }
  }

  @Test
  void onlyTheSelectionAndTheQualityAreUndeclared() {
    assertThat(StatisticsOptions.class.getFields())
        .filteredOn(field -> !field.isAnnotationPresent(StatisticsOption.Declared.class))
        .extracting(Field::getName)
        .containsExactlyInAnyOrder("selection", "quality");
    assertThat(cacheKey(false, "qc=keep")).isNotEqualTo(cacheKey(false, ""));
  }

  @Test
  void indexColumnsComeFromTheHeader() {
    StatisticsOptions options = parse("index=TXx,FirstFrost&departure");
    List<IndexColumn> columns = new IndexRequest(options, 0).columns();
    var header = StatsHeader.newBuilder();
    columns.forEach(one -> header.addColumns(StatisticsCodec.column(one)));
    assertThat(header.getColumns(0).getUnit()).isEqualTo("Cel");
    assertThat(StatisticsCodec.indexColumns(header.build())).isEqualTo(columns);
  }
}
