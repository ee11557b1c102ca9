package org.mesohub.grpc;

import static org.mesohub.api.ApiException.invalid;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.mesohub.Internal;
import org.mesohub.api.NoticeCodec;
import org.mesohub.api.StatisticsPart;
import org.mesohub.api.StatisticsTask;
import org.mesohub.grpc.wire.Messages;
import org.mesohub.notice.Notice;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.proto.v1.PeerStatistics;
import org.mesohub.proto.v1.QueryResponse;
import org.mesohub.proto.v1.RelayedStatistics;
import org.mesohub.proto.v1.StatsRequest;
import org.mesohub.proto.v1.StatsSeries;
import org.mesohub.proto.v1.StatsSeriesList;
import org.mesohub.query.Selection;
import org.mesohub.query.VersionRead;
import org.mesohub.statistics.StatisticsOptions;
import org.mesohub.statistics.StatisticsRow;

/** The statistics that clusters compute for each other, to and from their messages. */
@Internal(shared = true)
public final class PeerStatisticsCodec {
  private PeerStatisticsCodec() {}

  public static RelayedStatistics write(StatisticsTask task) {
    return RelayedStatistics.newBuilder()
        .setRequest(write(task.options()))
        .setNowUs(task.nowMicros())
        .setUntilNow(task.untilNow())
        .setRequestHash(task.requestHash())
        .putAllStationHashes(task.stationHashes())
        .build();
  }

  /** Encodes the options without stations and networks, of which a peer must learn only its own. */
  public static StatsRequest write(StatisticsOptions options) {
    Selection all = options.selection;
    return StatisticsCodec.request(options)
        .setSelection(
            FederationCodec.write(
                new Selection(all.range(), List.of(), Set.of(), all.bbox(), all.where())))
        .build();
  }

  public static StatisticsTask read(RelayedStatistics message) {
    if (message.getRequest().getAsOfCommit() != 0) {
      throw invalid("statistics: commits are not forwarded between clusters");
    }
    return new StatisticsTask(
        StatisticsCodec.options(message.getRequest()),
        message.getNowUs(),
        message.getUntilNow(),
        message.getRequestHash(),
        message.getStationHashesMap());
  }

  /** The message that precedes the rows. */
  public static QueryResponse header(StatisticsPart all) {
    var message =
        PeerStatistics.newBuilder()
            .setRemovedValues(all.removedValues())
            .addAllNotices(Notice.texts(all.notices()))
            .addAllTypedNotices(NoticeCodec.write(all.notices()));
    message
        .getHeaderBuilder()
        .addAllColumns(BatchCodec.columnsOf(all.columns()))
        .setVersions(VersionCodec.write(VersionRead.Context.NONE.with(all.edits())));
    return QueryResponse.newBuilder().setStatistics(message).build();
  }

  public static QueryResponse write(List<StatisticsRow> rows) {
    var list = StatsSeriesList.newBuilder();
    for (int from = 0, to; from < rows.size(); from = to) {
      StatisticsRow first = rows.get(from);
      var series =
          StatsSeries.newBuilder()
              .setVariable(first.variable())
              .setUnit(first.unit())
              .setZone(first.zone());
      StationKey station = first.station();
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
    return QueryResponse.newBuilder()
        .setStatistics(PeerStatistics.newBuilder().setRows(list.build().toByteString()))
        .build();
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
  public static List<StatisticsRow> rows(byte[] bytes, int values) {
    return rows(bytes, values, station -> station);
  }

  /** Also replaces the station of each series. */
  public static List<StatisticsRow> rows(
      byte[] bytes, int values, UnaryOperator<StationKey> stations) {
    var rows = new ArrayList<StatisticsRow>();
    for (StatsSeries series : Messages.parse(StatsSeriesList.parser(), bytes).getSeriesList()) {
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
}
