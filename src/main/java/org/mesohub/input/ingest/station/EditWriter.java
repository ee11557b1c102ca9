package org.mesohub.input.ingest.station;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.partitioningBy;
import static java.util.stream.Collectors.toList;

import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.ApiException.Reason;
import org.mesohub.cluster.raft.CatalogueLog;
import org.mesohub.input.ingest.Leases;
import org.mesohub.input.ingest.RunUpload;
import org.mesohub.observation.station.Change;
import org.mesohub.observation.station.Edit;
import org.mesohub.observation.station.Ledger;
import org.mesohub.observation.station.Stamp;
import org.mesohub.proto.internal.v1.Applied;
import org.mesohub.proto.internal.v1.CommitRecord;
import org.mesohub.proto.internal.v1.CommitRows;
import org.mesohub.proto.internal.v1.Done;
import org.mesohub.proto.internal.v1.EditsDelta;
import org.mesohub.proto.internal.v1.Entry;
import org.mesohub.query.local.DescribedStations;
import org.mesohub.query.local.Pins;
import org.mesohub.query.local.StationRegister;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.catalog.EditBatch;
import org.mesohub.storage.catalog.Snapshots;
import org.mesohub.storage.catalog.StationPages;
import org.mesohub.storage.scan.QueryEngine;
import org.mesohub.storage.segment.ChunkId;
import org.mesohub.storage.store.ChunkStore;
import org.mesohub.support.concurrent.Optimistic;

/**
 * Writes station edits, by compare-and-set on the state that they were compared with. Blocks.
 *
 * @param mayWrite whether every voter reads a feature level
 */
public record EditWriter(
    CatalogueLog catalogue,
    QueryEngine engine,
    StationRegister register,
    ChunkStore store,
    Leases leases,
    Pins pins,
    IntPredicate mayWrite) {
  /** Most networks in a journal record; more might not fit in a log entry. */
  private static final int RECORDED_NETWORKS_MAX = 4_096;

  /** Size above which the entries of a batch are stored in pages. */
  private static final int INLINE_BYTES_MAX = 16 << 10;

  /**
   * The alphabet of batch ids, without vowels and look-alikes, so that an id is neither a word nor
   * misread.
   */
  private static final String ID_CHARS = "23456789bcdfghjkmnpqrstvwxz";

  private static final int ID_LENGTH = 11;
  private static final SecureRandom RANDOM = new SecureRandom();

  /**
   * Runs an attempt on the current state, retrying while it returns null for a write conflict.
   * Writers are serialized, so that a series of flags cannot starve a long list.
   */
  public synchronized <T> T retrying(Function<CatalogueState, @Nullable T> attempt) {
    return Optimistic.<T>retry(
            Optimistic.ATTEMPTS_MAX,
            number -> {
              try (Pins.Pinned pinned = pins.pin(catalogue::state)) {
                return attempt.apply(pinned.state());
              }
            })
        .orElseThrow(() ->
            ApiException.overloaded(
                "repeated write conflicts with other changes of stations; nothing was stored, try again"));
  }

  public DescribedStations described(CatalogueState state) {
    return register.described(state);
  }

  /** A ledger with all edits of some batches. Pages are read only if those have any. */
  Ledger ledger(CatalogueState state, Predicate<Stamp> batches) {
    return state.edits().batches().stream()
            .anyMatch(batch -> !batch.pages().isEmpty() && batches.test(batch.stamp()))
        ? described(state).ledger()
        : state.edits().ledger();
  }

  /** Whether the stations are still as in a state; a deposed leader may not know of changes. */
  public boolean isCurrent(CatalogueState state) {
    CatalogueState now = catalogue.confirmed();
    return now.stationPages().equals(state.stationPages())
        && now.edits().commit() == state.edits().commit();
  }

  /** Whether every member can store some edits. */
  boolean isSupported(CatalogueState state, List<Edit> edits) {
    return isSupported(state, Snapshots.levelOf(edits));
  }

  public void requireSupported(CatalogueState state, List<Edit> edits) {
    if (!isSupported(state, edits)) {
      throw ApiException.unavailable(
          "not every member is known to support public notes and reasons, flags by value, drifts, estimates, approvals or shifts; nothing was stored: start and upgrade all members");
    }
  }

  /** Refuses own edits that would change what a final period shows. */
  public void requireOpen(CatalogueState state, List<Edit> edits) {
    FinalEdits.check(this, state, edits);
  }

  /** Whether every member can store a feature level. */
  boolean isSupported(CatalogueState state, int level) {
    return mayWrite.test(level) || Snapshots.levelOf(state) >= level;
  }

  /** Stamps edits as a new batch with a random id. */
  public static List<Edit> batch(List<Edit> edits, String author, String source) {
    var id = new StringBuilder();
    RANDOM.ints(ID_LENGTH, 0, ID_CHARS.length()).forEach(i -> id.append(ID_CHARS.charAt(i)));
    var stamp = new Stamp(id.toString(), "", 0, Stamp.NONE.timeMicros(), author, source);
    var stamped = new ArrayList<Edit>(edits.size());
    edits.forEach(
        edit -> stamped.add(edit.stamped(stamp, edits.size() == 1 ? 0 : stamped.size() + 1)));
    return stamped;
  }

  /** Some edits with the stamp that they would get as the next batch of a state. */
  static List<Edit> asCommitted(CatalogueState state, List<Edit> edits) {
    long time = state.edits().nextTime(state.timeMicros());
    return batch(edits, "", edits.isEmpty() ? "" : edits.getFirst().stamp().source()).stream()
        .map(edit -> edit.stamped(edit.stamp().committed(0, time), edit.index()))
        .toList();
  }

  /**
   * Commits edits.
   *
   * @param edits at least one, with their stamps
   * @param shortened by stamp, what remains of earlier batches
   * @param command holds the put that the commit reports
   * @return null on a conflict
   */
  public @Nullable Done commit(
      CatalogueState state,
      List<Edit> edits,
      Map<Stamp, List<Edit>> shortened,
      CommitRows.Builder command,
      CommitRecord.Builder record) {
    requireSupported(state, edits);
    long before =
        shortened.isEmpty()
            ? 0
            : state.edits().batches().stream()
                .filter(batch -> shortened.containsKey(batch.stamp()))
                .mapToLong(EditBatch::size)
                .sum();
    register.requireRoom(
        state, edits, before - shortened.values().stream().mapToLong(List::size).sum());
    Map<Stamp, List<Edit>> batches =
        edits.stream().collect(groupingBy(Edit::stamp, LinkedHashMap::new, toList()));
    if (command.getNetworksCount() == 0) { // the catalogue records those of rows
      withNetworks(record, edits.stream().map(edit -> edit.station().network()).toList());
    }
    return propose(upload -> {
      var delta = EditsDelta.newBuilder().setBasis(state.edits().commit());
      batches.forEach((stamp, own) -> delta.addBatches(stored(stamp, own, upload).toProto()));
      shortened.forEach((stamp, own) -> delta.addShortened(stored(stamp, own, upload).toProto()));
      command.setCondemnEpoch(state.condemnEpoch()).setEdits(delta);
      Entry.Builder entry = Entry.newBuilder().setRecord(record);
      return Snapshots.levelOf(edits) < Snapshots.WITH_APPROVALS
          ? entry.setCommitEdits(command)
          : entry.setCommitReview(command);
    });
  }

  public static CommitRecord.Builder withNetworks(
      CommitRecord.Builder record, Collection<String> touched) {
    var networks = new TreeSet<>(touched);
    return record.addAllNetworks(networks.size() <= RECORDED_NETWORKS_MAX ? networks : List.of());
  }

  private static EditBatch stored(Stamp stamp, List<Edit> edits, RunUpload upload) {
    Map<Boolean, List<Edit>> byEntry =
        edits.stream()
            .collect(
                partitioningBy(edit -> edit.change() instanceof Change.Entry && !edit.bindsPuts()));
    List<Edit> entries = Objects.requireNonNull(byEntry.get(true));
    if (entries.size() <= INLINE_BYTES_MAX / 16
        && new EditBatch(stamp, entries, List.of(), 0).toProto().getSerializedSize()
            <= INLINE_BYTES_MAX) {
      return new EditBatch(stamp, edits, List.of(), edits.size());
    }
    List<ChunkId> pages = StationPages.encodeEdits(entries).stream().map(upload::addPage).toList();
    return new EditBatch(stamp, Objects.requireNonNull(byEntry.get(false)), pages, edits.size());
  }

  /** Proposes an entry once the pages that it has added are durable; null on a conflict. */
  public @Nullable Done propose(Function<RunUpload, Entry.Builder> entry) {
    var upload = new RunUpload(store, leases, catalogue::state);
    return Leases.releaseAfter(
        () -> {
          Entry.Builder proposal = entry.apply(upload);
          upload.settle();
          Applied applied = catalogue.propose(proposal);
          if (applied.hasRefused()) {
            throw new ApiException(
                Reason.valueOf(applied.getRefused().getReason()),
                applied.getRefused().getMessage());
          }
          return applied.hasDone() ? applied.getDone() : null;
        },
        upload::release);
  }
}
