package org.mesohub.input.ingest.station;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.station.Change;
import org.mesohub.observation.station.Description;
import org.mesohub.observation.station.Description.Field;
import org.mesohub.observation.station.Edit;
import org.mesohub.observation.station.Stamp;
import org.mesohub.proto.internal.v1.CommitRecord;
import org.mesohub.proto.internal.v1.CommitRows;
import org.mesohub.proto.internal.v1.RecordedPut;
import org.mesohub.proto.internal.v1.Reversal;
import org.mesohub.query.local.DescribedStations;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.catalog.EditBatch;
import org.mesohub.storage.catalog.Journal;
import org.mesohub.storage.catalog.Reversals;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.QueryEngine;
import org.mesohub.storage.scan.Selection;

/**
 * Gives stations that have no name the one in their file. That is a commit of its own, which is
 * withdrawn when the put is reverted. The upload page likewise gives new stations their time zone.
 * Neither keeps a station listed whose rows were all reverted or replaced. Blocks.
 */
public record FileNames(EditWriter writer) {
  private static final String SOURCE = "names in put ";

  /** The source of the upload page's list of zones is this, the name of the file and ".csv". */
  private static final String ZONES_SOURCE = "named in ";

  /** Whether a commit has stored the names or zones of the stations of a put. */
  public static boolean made(CommitRecord record) {
    return record.getKind() == CommitRecord.Kind.STATIONS && isOwn(record.getSource());
  }

  private static boolean isOwn(String source) {
    return source.startsWith(SOURCE) || source.startsWith(ZONES_SOURCE);
  }

  /** Returns the number of stations that it has named. */
  public int store(Map<StationKey, String> names, String putId, String principal) {
    return writer.retrying(state -> {
      DescribedStations described = writer.described(state);
      List<Edit> edits = new ArrayList<>();
      new TreeMap<>(names)
          .forEach((id, name) -> {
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
      if (edits.isEmpty()) {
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

  /**
   * After a revert: withdraws the names of the puts that it has undone, and unused zones. Zones
   * return with the rows of a reverted revert or replacement.
   */
  public void followRevert(long revert, QueryEngine engine, String principal) {
    CatalogueState state = writer.catalogue().state();
    Reversals reversals = state.retention().reversals();
    Reversal reversal = reversals.get(revert);
    List<Stamp> stamps = stamps(state);
    if (reversal == null || stamps.isEmpty()) {
      return;
    }
    Set<String> undone = sources(state, reversal, record -> true);
    Set<String> returned =
        sources(state, reversal, record -> record.getKind() == CommitRecord.Kind.REPLACE);
    reversal.getTarget().getCommitsList().stream()
        .map(reversals::get)
        .filter(Objects::nonNull)
        .forEach(earlier -> returned.addAll(sources(state, earlier, record -> true)));
    var reverts = new EditReverts(writer);
    for (Stamp stamp : stamps) {
      String source = stamp.source();
      if (source.startsWith(SOURCE)) {
        if (undone.contains(source)) {
          reverts.follow(stamp.commit(), true, principal);
        }
      } else if (undone.contains(source) || returned.contains(source)) {
        List<StationKey> stations = stations(stamp);
        if (stations.stream().allMatch(id -> reversal.getNetworksList().contains(id.network()))) {
          boolean isUnused = !hasRows(stations, engine);
          if (isUnused || returned.contains(source)) {
            reverts.follow(stamp.commit(), isUnused, principal);
          }
        }
      }
    }
  }

  /** The sources of the names and zones of the puts that a revert undoes in some commits. */
  private static Set<String> sources(
      CatalogueState state, Reversal reversal, Predicate<CommitRecord> commits) {
    Set<String> sources = new HashSet<>();
    state
        .retention()
        .journal()
        .all()
        .filter(commits)
        .forEach(record -> {
          for (RecordedPut put : record.getPutsList()) {
            String source = Journal.source(record, put);
            if (Reversals.undoes(reversal, record.getCommit(), source, put.getId())) {
              sources.add(SOURCE + put.getId());
              sources.add(ZONES_SOURCE + source + ".csv");
            }
          }
        });
    return sources;
  }

  /** After a replacement: withdraws the names and zones of some stations, if they have no rows. */
  public void followReplacement(Set<StationKey> dropped, QueryEngine engine, String principal) {
    for (Stamp stamp : dropped.isEmpty() ? List.<Stamp>of() : stamps(writer.catalogue().state())) {
      List<StationKey> stations = stations(stamp);
      if (!stations.isEmpty() && dropped.containsAll(stations) && !hasRows(stations, engine)) {
        new EditReverts(writer).follow(stamp.commit(), true, principal);
      }
    }
  }

  private static List<Stamp> stamps(CatalogueState state) {
    return state.edits().batches().stream()
        .map(EditBatch::stamp)
        .filter(stamp -> stamp.cluster().isEmpty())
        .filter(stamp -> isOwn(stamp.source()))
        .toList();
  }

  private List<StationKey> stations(Stamp batch) {
    return writer.retrying(state ->
        writer.ledger(state, batch::equals).all().stream()
            .filter(edit -> edit.stamp().equals(batch))
            .map(Edit::station)
            .distinct()
            .toList());
  }

  private boolean hasRows(List<StationKey> stations, QueryEngine engine) {
    List<StationSelector> selectors =
        stations.stream().map(id -> new StationSelector(id.network(), id.station())).toList();
    var rows = new Selection(TimeRange.ALL, selectors, Set.of(), null, List.of());
    return writer.retrying(state -> engine.count(state, Query.of(rows)) > 0);
  }
}
