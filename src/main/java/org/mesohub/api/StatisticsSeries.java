package org.mesohub.api;

import static org.mesohub.api.ApiException.invalid;

import com.google.protobuf.InvalidProtocolBufferException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.proto.v1.StatsSeries;
import org.mesohub.proto.v1.StatsSeriesList;
import org.mesohub.weather.statistics.StatisticsRow;

/**
 * Rows of statistics to and from a {@code StatsSeriesList}. Both ways can replace their stations.
 */
public final class StatisticsSeries {
  private StatisticsSeries() {}

  public static StatsSeriesList write(
      List<StatisticsRow> rows, UnaryOperator<StationKey> stations) {
    var list = StatsSeriesList.newBuilder();
    for (int from = 0, to; from < rows.size(); from = to) {
      StatisticsRow first = rows.get(from);
      var series =
          StatsSeries.newBuilder()
              .setVariable(first.variable())
              .setUnit(first.unit())
              .setZone(first.zone());
      StationKey station = stations.apply(first.station());
      series.getStationBuilder().setNetwork(station.network()).setId(station.station());
      for (to = from; to < rows.size() && isSameSeries(first, rows.get(to)); to++) {
        StatisticsRow row = rows.get(to);
        series
            .addPeriods(row.period())
            .addStartUs(row.range().fromMicros())
            .addEndUs(row.range().toMicros())
            .addCoverage(row.coverage())
            .addBasis(row.basis());
        for (double value : row.values()) {
          series.addValues(value);
        }
      }
      list.addSeries(series);
    }
    return list.build();
  }

  private static boolean isSameSeries(StatisticsRow one, StatisticsRow other) {
    return one.station().equals(other.station())
        && one.variable().equals(other.variable())
        && one.unit().equals(other.unit())
        && one.zone().equals(other.zone());
  }

  /**
   * Throws INVALID unless the bytes are a {@code StatsSeriesList} with rows.
   *
   * @param values the number of statistics in a row
   */
  public static List<StatisticsRow> read(
      byte[] bytes, int values, UnaryOperator<StationKey> stations) {
    var rows = new ArrayList<StatisticsRow>();
    for (StatsSeries series : parse(bytes).getSeriesList()) {
      int periods = series.getPeriodsCount();
      if (series.getStartUsCount() != periods
          || series.getEndUsCount() != periods
          || series.getCoverageCount() != periods
          || series.getBasisCount() != periods
          || series.getValuesCount() != (long) periods * values) {
        throw invalid("statistics: the fields of a series differ in length");
      }
      var station =
          stations.apply(
              new StationKey(series.getStation().getNetwork(), series.getStation().getId()));
      for (int i = 0; i < periods; i++) {
        var own = new double[values];
        for (int j = 0; j < values; j++) {
          own[j] = series.getValues(i * values + j);
        }
        rows.add(
            new StatisticsRow(
                station,
                series.getPeriods(i),
                series.getZone(),
                new TimeRange(series.getStartUs(i), series.getEndUs(i)),
                series.getVariable(),
                series.getUnit(),
                own,
                series.getCoverage(i),
                series.getBasis(i)));
      }
    }
    if (rows.isEmpty()) {
      throw invalid("statistics: a message of rows has none");
    }
    return rows;
  }

  private static StatsSeriesList parse(byte[] bytes) {
    try {
      return StatsSeriesList.parseFrom(bytes);
    } catch (InvalidProtocolBufferException e) {
      throw invalid("statistics: a message of rows is malformed");
    }
  }
}
