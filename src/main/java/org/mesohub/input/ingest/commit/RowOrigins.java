package org.mesohub.input.ingest.commit;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.ReadMeanings;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.storage.segment.Origin;
import org.mesohub.storage.segment.VersionBatch;

/** Gives the rows of the puts of one commit their origins. For one thread. */
final class RowOrigins {
  private final List<PutSource> puts;
  private final ReadMeanings.@Nullable Lookup[] lookups;

  RowOrigins(List<PutSource> puts) {
    this.puts = puts;
    this.lookups = new ReadMeanings.@Nullable Lookup[puts.size()];
    for (int put = 0; put < lookups.length; put++) {
      var byRow = puts.get(put).byRow();
      lookups[put] = byRow == null ? null : byRow.get();
    }
  }

  /**
   * @param putOf per row, the index of its put
   */
  VersionBatch stamped(ObservationBatch rows, int[] putOf) {
    if (lookups.length == 1 && lookups[0] == null) {
      return new VersionBatch(rows, List.of(puts.get(0).origin()), new int[rows.rows()]);
    }
    return VersionBatch.of(
        rows,
        row -> {
          Origin origin = puts.get(putOf[row]).origin();
          ReadMeanings.Lookup lookup = lookups[putOf[row]];
          return lookup == null
              ? origin
              : origin.with(lookup.at(rows.stationAt(row).station(), rows.timeMicros()[row]));
        });
  }

  /** Gives the rows of puts that name no licence the licence of their network. */
  static VersionBatch licensed(VersionBatch rows, Map<String, String> byNetwork) {
    if (byNetwork.isEmpty() || rows.origins().stream().noneMatch(o -> o.licence().isEmpty())) {
      return rows;
    }
    int[] station = rows.rows().station();
    var ofStation = new Origin[rows.rows().stations().size()];
    var madeOf = new int[ofStation.length];
    return VersionBatch.of(
        rows.rows(),
        row -> {
          Origin put = rows.originAt(row);
          if (!put.licence().isEmpty()) {
            return put;
          }
          if (ofStation[station[row]] == null || madeOf[station[row]] != rows.origin()[row]) {
            String licence = byNetwork.getOrDefault(rows.rows().stationAt(row).network(), "");
            ofStation[station[row]] = Origin.local(put.source(), licence).with(put.meanings());
            madeOf[station[row]] = rows.origin()[row];
          }
          return ofStation[station[row]];
        });
  }
}
