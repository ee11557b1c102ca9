package org.mesohub.input.ingest.station;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.input.ingest.IngestLimits;
import org.mesohub.observation.rules.Overlaps;
import org.mesohub.observation.station.Change;
import org.mesohub.observation.station.Completion;
import org.mesohub.observation.station.Edit;
import org.mesohub.observation.station.Ledger;
import org.mesohub.observation.station.Stamp;
import org.mesohub.proto.internal.v1.CommitRecord;
import org.mesohub.proto.internal.v1.CommitRows;
import org.mesohub.proto.internal.v1.RecordedPut;
import org.mesohub.query.local.DescribedStations;
import org.mesohub.query.local.Pins;
import org.mesohub.storage.catalog.CatalogueState;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads and stores edits for replication between clusters. Blocks. */
public record EditCopies(EditWriter writer) {
  private static final Logger LOG = LoggerFactory.getLogger(EditCopies.class);

  /** The edits that were committed after a commit, those in pages too, in {@link Edit#ORDER}. */
  public List<Edit> after(long commit) {
    try (Pins.Pinned pinned = writer.pins().pin(writer.catalogue()::state)) {
      Ledger ledger = writer.ledger(pinned.state(), stamp -> stamp.commit() > commit);
      // The ledger has an amended rename under its first commit.
      Stream<Edit> inline =
          pinned.state().edits().batches().stream().flatMap(batch -> batch.inline().stream());
      return new Ledger(
              Stream.concat(ledger.all().stream(), inline)
                  .filter(edit -> edit.stamp().commit() > commit)
                  .map(ledger::withPresentMark)
                  .toList())
          .all();
    }
  }

  /**
   * Commits those edits of other clusters that are new here or complete a known one, with their
   * stamps.
   *
   * @param from the cluster that sent them
   * @return false if a member of this cluster cannot store them
   */
  public boolean store(List<Edit> edits, String from) {
    return writer.isSupported(writer.catalogue().state(), edits)
        && (edits.isEmpty() || writer.retrying(state -> attempt(state, edits, from)));
  }

  /** Makes one commit attempt; returns null on a write conflict. */
  private @Nullable Boolean attempt(CatalogueState state, List<Edit> edits, String from) {
    DescribedStations described = writer.described(state);
    Set<String> batches =
        edits.stream().map(edit -> edit.stamp().batch()).collect(Collectors.toSet());
    var known = new HashMap<String, Edit>();
    described.ledger().all().stream()
        .filter(edit -> batches.contains(edit.stamp().batch()))
        .forEach(edit -> known.put(edit.id() + Ledger.partnerNetwork(edit), edit));
    var added = new ArrayList<Edit>();
    for (Edit edit : edits) {
      String id = edit.id() + Ledger.partnerNetwork(edit);
      Edit before = known.get(id);
      Edit completed = before == null ? edit : Completion.of(before, edit);
      if (!completed.equals(before)) {
        known.put(id, completed);
        added.add(edit);
      }
    }
    if (added.isEmpty()) {
      return true;
    }
    requireWithinStationLimit(described, added, from);
    var record =
        CommitRecord.newBuilder()
            .setKind(CommitRecord.Kind.COPY)
            .setPrincipal(from)
            .addPuts(RecordedPut.newBuilder().setStored(added.size()));
    Map<Stamp, List<Edit>> shortened =
        added.stream().noneMatch(edit -> edit.stamp().isOfList())
            ? Map.of()
            : new ListDiff(described, List.of()).shortened(ListDiff.surplusMax(state.edits()));
    if (writer.commit(state, added, shortened, CommitRows.newBuilder(), record) == null) {
      return null;
    }
    if (added.stream().anyMatch(edit -> edit.change() instanceof Change.Adjust)) {
      List<Edit> inForce = writer.catalogue().state().edits().ledger().inForce();
      Overlaps.warnings(inForce, edit -> batches.contains(edit.stamp().batch())).forEach(LOG::warn);
    }
    return true;
  }

  private static void requireWithinStationLimit(
      DescribedStations described, List<Edit> added, String from) {
    long more =
        added.stream()
            .filter(edit -> edit.change() instanceof Change.Entry)
            .map(Edit::station)
            .filter(station -> !described.keys().contains(station))
            .distinct()
            .count();
    if (more > 0 && described.keys().size() + more > IngestLimits.STATIONS_MAX) {
      throw ApiException.invalid(
          "the station records of cluster %s would exceed the limit of %d described stations; replicate fewer networks"
              .formatted(from, IngestLimits.STATIONS_MAX));
    }
  }
}
