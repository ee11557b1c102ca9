package org.mesohub.cli.read;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.mesohub.cli.client.NodeClient;
import org.mesohub.cli.client.QueryResultReader;
import org.mesohub.observation.Day;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.proto.v1.DayInfo;
import org.mesohub.proto.v1.DaysResponse;
import org.mesohub.proto.v1.QueryRequest;
import org.mesohub.storage.scan.AnswerBatch;
import org.mesohub.storage.scan.Query;

/**
 * Counts the rows of some stations by UTC day, from their keys: the catalogue counts whole days.
 */
final class SelectedDays {
  private SelectedDays() {}

  private static final class Tally {
    final Set<String> networks = new TreeSet<>();
    long rows;
  }

  /**
   * The days of the selected rows, with the outcomes of that read.
   *
   * @param all the days of all stations, which give the versions
   * @param contents receives the rows
   */
  static DaysResponse read(
      NodeClient client, QueryRequest rows, DaysResponse all, ResultContents contents) {
    Map<Integer, Tally> tallies = new TreeMap<>();
    var days = DaysResponse.newBuilder();
    QueryRequest keys = rows.toBuilder().addAllVariables(Query.KEYS_ONLY).setRaw(true).build();
    try (var result = QueryResultReader.query(client, keys)) {
      for (AnswerBatch batch = result.next(); batch != null; batch = result.next()) {
        count(batch.rows(), tallies);
        contents.add(batch.rows());
      }
      days.addAllPeers(result.peers());
    }
    Map<String, Long> versions =
        all.getDaysList().stream().collect(Collectors.toMap(DayInfo::getDay, DayInfo::getVersion));
    tallies.forEach((epochDay, tally) -> {
      String day = new Day(epochDay).toString();
      days.addDaysBuilder()
          .setDay(day)
          .setRows(tally.rows)
          .addAllNetworks(tally.networks)
          .setVersion(versions.getOrDefault(day, 0L));
    });
    return days.build();
  }

  private static void count(ObservationBatch batch, Map<Integer, Tally> tallies) {
    for (int row = 0; row < batch.rows(); row++) {
      Tally tally =
          tallies.computeIfAbsent(Day.epochDayOf(batch.timeMicros()[row]), day -> new Tally());
      tally.rows++;
      tally.networks.add(batch.stations().get(batch.station()[row]).network());
    }
  }
}
