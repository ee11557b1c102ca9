package org.mesohub.grpc;

import static org.mesohub.api.ApiException.invalid;

import java.util.List;
import java.util.Set;
import org.mesohub.api.NoticeCodec;
import org.mesohub.api.StatisticsPart;
import org.mesohub.api.StatisticsSeries;
import org.mesohub.api.StatisticsTask;
import org.mesohub.observation.notice.Notice;
import org.mesohub.proto.v1.PeerStatistics;
import org.mesohub.proto.v1.QueryResponse;
import org.mesohub.proto.v1.RelayedStatistics;
import org.mesohub.proto.v1.StatsRequest;
import org.mesohub.storage.scan.Selection;
import org.mesohub.storage.scan.VersionRead;
import org.mesohub.weather.statistics.StatisticsOptions;
import org.mesohub.weather.statistics.StatisticsRow;

/** The statistics that clusters compute for each other, to and from their messages. */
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
    var page =
        PeerStatistics.newBuilder()
            .setRows(StatisticsSeries.write(rows, station -> station).toByteString());
    return QueryResponse.newBuilder().setStatistics(page).build();
  }
}
