package org.mesohub.ingest.station;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.mesohub.catalog.CatalogueState;
import org.mesohub.catalog.EditBatch;
import org.mesohub.catalog.Journal;
import org.mesohub.catalog.Reversals;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.proto.internal.v1.CommitRecord;
import org.mesohub.proto.internal.v1.CommitRows;
import org.mesohub.proto.internal.v1.RecordedPut;
import org.mesohub.proto.internal.v1.Reversal;
import org.mesohub.retrieval.DescribedStations;
import org.mesohub.station.Change;
import org.mesohub.station.Description;
import org.mesohub.station.Description.Field;
import org.mesohub.station.Edit;

/**
 * Gives stations that have no name the one in their file. That is a commit of its own, which is
 * withdrawn when the put is reverted. Blocks.
 */
public record FileNames(EditWriter writer) {
  private static final String SOURCE = "names in put ";

  /** Returns the number of stations that it has named. */
  public int store(Map<StationKey, String> names, String putId, String principal) {
    return writer.retrying(
        state -> {
          DescribedStations described = writer.described(state);
          List<Edit> edits = new ArrayList<>();
          new TreeMap<>(names)
              .forEach(
                  (id, name) -> {
                    StationKey station = state.edits().ledger().renames().current(id);
                    if (described.history(station).periods().stream()
                        .allMatch(period -> period.description().get(Field.NAME).isEmpty())) {
                      edits.add(
                          new Edit(
                              station,
                              TimeRange.ALL,
                              Change.Describe.listed(
                                  Description.from(field -> field == Field.NAME ? name : "")),
                              ""));
                    }
                  });
          if (edits.isEmpty() || !writer.isSupported(state)) {
            return 0;
          }
          var record =
              CommitRecord.newBuilder()
                  .setKind(CommitRecord.Kind.STATIONS)
                  .setPrincipal(principal)
                  .setSource(SOURCE + putId)
                  .addPuts(RecordedPut.newBuilder().setStored(edits.size()));
          return writer.commit(
                      state,
                      EditWriter.batch(edits, principal, SOURCE + putId),
                      Map.of(),
                      CommitRows.newBuilder(),
                      record)
                  == null
              ? null
              : edits.size();
        });
  }

  /** After a revert: withdraws the names of the puts that it has undone. */
  public void followRevert(long revert, String principal) {
    CatalogueState state = writer.catalogue().state();
    Reversal reversal = state.retention().reversals().get(revert);
    Map<String, Long> commits = new HashMap<>();
    state.edits().batches().stream()
        .map(EditBatch::stamp)
        .filter(stamp -> stamp.cluster().isEmpty() && stamp.source().startsWith(SOURCE))
        .forEach(stamp -> commits.put(stamp.source().substring(SOURCE.length()), stamp.commit()));
    if (reversal == null || commits.isEmpty()) {
      return;
    }
    state
        .retention()
        .journal()
        .all()
        .forEach(
            record ->
                record.getPutsList().stream()
                    .filter(
                        put ->
                            commits.containsKey(put.getId())
                                && Reversals.undoes(
                                    reversal,
                                    record.getCommit(),
                                    Journal.source(record, put),
                                    put.getId()))
                    .forEach(
                        put ->
                            new EditReverts(writer)
                                .follow(
                                    Objects.requireNonNull(commits.get(put.getId())),
                                    true,
                                    principal)));
  }
}
