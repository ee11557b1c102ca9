package org.mesohub.grpc;

import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.grpc.wire.RequestCodec;
import org.mesohub.http.wire.table.Rounding;
import org.mesohub.observation.Column;
import org.mesohub.observation.ValueKind;
import org.mesohub.proto.v1.QueryRequest;
import org.mesohub.proto.v1.TableQuestion;
import org.mesohub.query.question.Owners;
import org.mesohub.query.question.Question;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.Ranking;
import org.mesohub.storage.scan.Reduction;
import org.mesohub.storage.scan.RowTests;
import org.mesohub.storage.scan.RuleMode;
import org.mesohub.storage.scan.ScanHint;
import org.mesohub.storage.scan.aggregate.TimeKey;

/** The question for the rows of a table's function, to and from its message. */
final class TableQuestionCodec {

  /** The most tests, and the most summed quantities, of a question. */
  private static final int COLUMNS_MAX = 256;

  private TableQuestionCodec() {}

  /**
   * @param rows the request for all rows of the query
   */
  static TableQuestion write(Query query, QueryRequest rows) {
    var message =
        TableQuestion.newBuilder().setQuery(rows).setWithoutBad(query.rules().removesBad());
    ScanHint hint = Objects.requireNonNull(Reduction.portable(query.hint()));
    if (hint instanceof ScanHint.Filtered filtered) {
      for (RowTests.Interval test : filtered.tests().values()) {
        message
            .addTestsBuilder()
            .setQuantity(write(test.quantity()))
            .setMin(test.min())
            .setMax(test.max())
            .setOutside(test.outside());
      }
    }
    if (hint.unfiltered() instanceof ScanHint.Sums sums) {
      message
          .setInterval(sums.interval())
          .getSumsBuilder()
          .addAllQuantities(BatchCodec.columnsOf(sums.quantities()))
          .setByStation(sums.byStation())
          .setMarksAdjusted(sums.marksAdjusted());
    } else if (hint.unfiltered() instanceof ScanHint.Distinct distinct) {
      message.getDistinctBuilder().addAllCutsUs(distinct.cutsMicros());
    } else {
      Ranking ranking = ((ScanHint.Best) hint.unfiltered()).ranking();
      Ranking.Buckets buckets = ranking.buckets();
      message.setInterval(buckets == null ? "" : buckets.interval()).setBest(write(ranking));
    }
    return message.build();
  }

  private static TableQuestion.Best write(Ranking ranking) {
    var message =
        TableQuestion.Best.newBuilder()
            .setByTime(ranking.measure() == Ranking.Key.TIME)
            .setMinimum(ranking.minimum())
            .setMaximum(ranking.maximum())
            .setCount(ranking.count())
            .setTies(ranking.ties().name())
            .setGroups(ranking.groups().name());
    if (ranking.measure() instanceof Ranking.Value value) {
      message.setQuantity(write(value.quantity())).setMissingIsBest(value.missingIsBest());
    }
    return message.build();
  }

  private static org.mesohub.proto.v1.Column write(Column quantity) {
    return BatchCodec.columnsOf(List.of(quantity)).get(0);
  }

  /** Fails as INVALID for a malformed message. */
  static Question.Table read(TableQuestion message) {
    Query rows = RequestCodec.query(message.getQuery());
    if (rows.history() || rows.limit() != 0) {
      throw ApiException.invalid(
          "table.query: a function applies to all current rows; omit history and limit");
    }
    if (Math.max(message.getTestsCount(), message.getSums().getQuantitiesCount()) > COLUMNS_MAX) {
      throw ApiException.invalid("table: too many columns; send at most " + COLUMNS_MAX);
    }
    List<RowTests.Interval> tests =
        message.getTestsList().stream()
            .map(test ->
                new RowTests.Interval(
                    quantity(test.getQuantity()),
                    test.getMin(),
                    test.getMax(),
                    test.getOutside(),
                    null))
            .toList();
    Query query =
        rows.toBuilder()
            .rules(message.getWithoutBad() ? RuleMode.WITHOUT_BAD : rows.rules())
            .hint(Reduction.filtered(tests, function(message)))
            .build();
    return new Question.Table(query, false, List.of());
  }

  private static ScanHint function(TableQuestion message) {
    String interval = message.getInterval();
    Supplier<TimeKey> keys = Rounding.timeKeys(interval);
    TableQuestion.Sums sums = message.getSums();
    return switch (message.getFunctionCase()) {
      case BEST ->
          new ScanHint.Best(
              ranking(
                  message.getBest(),
                  interval.isEmpty() ? null : new Ranking.Buckets(interval, keys)));
      case SUMS ->
          new ScanHint.Sums(
              sums.getQuantitiesList().stream().map(TableQuestionCodec::quantity).toList(),
              interval,
              keys,
              sums.getByStation(),
              sums.getMarksAdjusted());
      case DISTINCT ->
          new ScanHint.Distinct(
              true, message.getDistinct().getCutsUsList().stream().sorted().toList());
      case FUNCTION_NOT_SET -> throw Owners.declined("this release does not know its function");
    };
  }

  private static Ranking ranking(TableQuestion.Best best, Ranking.@Nullable Buckets buckets) {
    if (best.getCount() < 1 || !(best.getMinimum() || best.getMaximum())) {
      throw ApiException.invalid(
          "table.best: it needs a count of at least 1, and minimum or maximum");
    }
    Ranking.Measure measure =
        best.hasQuantity()
            ? new Ranking.Value(quantity(best.getQuantity()), best.getMissingIsBest())
            : best.getByTime() ? Ranking.Key.TIME : Ranking.Key.NOTHING;
    return new Ranking(
        measure,
        best.getMinimum(),
        best.getMaximum(),
        best.getCount(),
        named(Ranking.Ties.values(), best.getTies()),
        named(Ranking.Groups.values(), best.getGroups()),
        buckets);
  }

  private static <E extends Enum<E>> E named(E[] values, String name) {
    return Stream.of(values)
        .filter(one -> one.name().equals(name))
        .findFirst()
        .orElseThrow(() -> Owners.declined("this release does not know its ranking"));
  }

  private static Column quantity(org.mesohub.proto.v1.Column message) {
    Column column = BatchCodec.columns(List.of(message)).get(0);
    if (column.kind() != ValueKind.DECIMAL) {
      throw ApiException.invalid("table: a function needs decimal columns");
    }
    return column;
  }
}
