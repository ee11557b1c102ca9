package org.mesohub.storage.catalog;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.mesohub.observation.Day;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.station.Edit;
import org.mesohub.proto.internal.v1.EditsDelta;
import org.mesohub.storage.placement.Roster;
import org.mesohub.storage.segment.ChunkId;
import org.mesohub.storage.segment.Tombstone;
import org.pcollections.HashTreePSet;
import org.pcollections.MapPSet;
import org.pcollections.PVector;
import org.pcollections.TreePMap;
import org.pcollections.TreePVector;

/**
 * The catalogue at one moment. Immutable: a reader pins a version by holding it.
 *
 * @param clusterId id of this cluster, empty until the first entry names it
 * @param commit last commit, 0 in an empty catalogue
 * @param timeMicros leader-stamped time of the last entry
 * @param days days with rows
 * @param tombstones deletions in commit order
 * @param tokens the idempotency keys of recent puts, with their outcomes
 * @param condemned chunks that are being removed; no commit may name one
 * @param condemnEpoch increases whenever chunks are marked for garbage collection. A commit that
 *     was prepared in an earlier epoch conflicts, because its chunks may be among them.
 * @param runsEpoch increases whenever references to chunks change. A mark that was computed in an
 *     earlier epoch conflicts, because its chunks may be in use again.
 * @param retention how far back states can be read
 * @param stationPages stored pages with station descriptions, and those of {@code edits}
 * @param restore the parts of a backup's catalogue that a restore in progress has delivered
 * @param roster members of the cluster
 * @param registers small values that the members agree on
 * @param objects the stored objects and their uploads in progress
 * @param inline the chunks of small puts that are held in the catalogue itself
 */
public record CatalogueState(
    String clusterId,
    long commit,
    long timeMicros,
    TreePMap<Day, DayEntry> days,
    PVector<Tombstone> tombstones,
    TokenWindow tokens,
    MapPSet<ChunkId> condemned,
    long condemnEpoch,
    long runsEpoch,
    Retention retention,
    List<ChunkId> stationPages,
    RestoreParts restore,
    Roster roster,
    Registers registers,
    StoredObjects objects,
    InlineChunks inline,
    Edits edits) {
  public CatalogueState {}

  /** Without records and rules of stations. */
  public CatalogueState(
      String clusterId,
      long commit,
      long timeMicros,
      TreePMap<Day, DayEntry> days,
      PVector<Tombstone> tombstones,
      TokenWindow tokens,
      MapPSet<ChunkId> condemned,
      long condemnEpoch,
      long runsEpoch,
      Retention retention,
      List<ChunkId> stationPages,
      RestoreParts restore,
      Roster roster,
      Registers registers,
      StoredObjects objects,
      InlineChunks inline) {
    this(
        clusterId,
        commit,
        timeMicros,
        days,
        tombstones,
        tokens,
        condemned,
        condemnEpoch,
        runsEpoch,
        retention,
        stationPages,
        restore,
        roster,
        registers,
        objects,
        inline,
        Edits.NONE);
  }

  /** A catalogue that is readable as of every commit and describes no stations. */
  public CatalogueState(
      String clusterId,
      long commit,
      long timeMicros,
      TreePMap<Day, DayEntry> days,
      PVector<Tombstone> tombstones,
      TokenWindow tokens,
      MapPSet<ChunkId> condemned,
      long condemnEpoch,
      long runsEpoch) {
    this(
        clusterId,
        commit,
        timeMicros,
        days,
        tombstones,
        tokens,
        condemned,
        condemnEpoch,
        runsEpoch,
        Retention.EMPTY,
        List.of(),
        RestoreParts.NONE,
        Roster.NONE,
        Registers.EMPTY,
        StoredObjects.NONE,
        InlineChunks.of(days.values()));
  }

  /** A catalogue without anything. */
  public static CatalogueState empty(String clusterId) {
    return new CatalogueState(
        clusterId,
        0,
        0,
        TreePMap.empty(),
        TreePVector.empty(),
        TokenWindow.EMPTY,
        HashTreePSet.empty(),
        0,
        0);
  }

  /** Entries for the days of a closed range, ascending. */
  public List<Map.Entry<Day, DayEntry>> daysBetween(Day first, Day last) {
    return first.compareTo(last) > 0
        ? List.of()
        : List.copyOf(days.subMap(first, true, last, true).entrySet());
  }

  /** The days that list each run. */
  public Map<RunRef, SortedSet<Day>> daysByRun() {
    Map<RunRef, SortedSet<Day>> listing = new HashMap<>();
    days.forEach((day, entry) ->
        entry.runs().forEach(run -> listing.computeIfAbsent(run, k -> new TreeSet<>()).add(day)));
    return listing;
  }

  /** Version of a day; 0 when nothing is there. */
  public long dayVersion(Day day) {
    DayEntry entry = days.get(day);
    return entry == null ? 0 : entry.version();
  }

  /** Whether rows of some days may have been deleted, or restored, after a commit. */
  public boolean mayHaveDeleted(long after, Stream<Day> days) {
    List<Tombstone> later = tombstones.stream().filter(t -> t.commit() > after).toList();
    boolean restored = RestoreOverlay.mayFollow(this, after);
    // Deletions up to the floor are forgotten once their rows are gone.
    return days.anyMatch(day ->
        restored
            || floor() > after
            || later.stream().anyMatch(t -> !t.range().intersect(day.range()).isEmpty()));
  }

  /** Whether {@link #deletedUntil} knows of every deletion and restore after a commit. */
  public boolean knowsDeletionsAfter(long after) {
    return floor() <= after && !RestoreOverlay.mayFollow(this, after);
  }

  /**
   * For a stored id, the end of the times at which deletions and reverts after a commit may have
   * hidden rows; Long.MIN_VALUE for none.
   */
  public ToLongFunction<StationKey> deletedUntil(long after) {
    var byId = new HashMap<String, List<Tombstone>>();
    var unnamed = new ArrayList<Tombstone>();
    for (Tombstone one : tombstones) {
      if (one.commit() > after && one.stations().isEmpty()) {
        unnamed.add(one);
      } else if (one.commit() > after) {
        for (StationSelector station : one.stations()) {
          byId.computeIfAbsent(station.station(), id -> new ArrayList<>())
              .add(new Tombstone(one.commit(), one.range(), one.networks(), List.of(station)));
        }
      }
    }
    return key ->
        Stream.concat(unnamed.stream(), byId.getOrDefault(key.station(), List.of()).stream())
            .filter(one -> one.covers(key))
            .mapToLong(one -> one.range().toMicros())
            .max()
            .orElse(Long.MIN_VALUE);
  }

  /** Oldest commit whose state can be read; 0 while every one can. */
  public long floor() {
    return retention.floor();
  }

  /** The restores in this history. */
  public Restorations restorations() {
    return retention.restorations();
  }

  /** Rows in all days. */
  public long rows() {
    return days.values().stream().mapToLong(DayEntry::rows).sum();
  }

  /** Replaces the days, which must hold the same run references as before. */
  CatalogueState withDays(TreePMap<Day, DayEntry> newDays) {
    return withDays(newDays, new InlineChunks.Change());
  }

  /**
   * Replaces the days.
   *
   * @param references the run references that were added and removed
   */
  CatalogueState withDays(TreePMap<Day, DayEntry> newDays, InlineChunks.Change references) {
    return with(next -> {
      next.days = newDays;
      next.inline = inline.with(references);
      next.runsEpoch++;
    });
  }

  /**
   * A view for reading the runs with a later commit, without the older versions of their keys. Row
   * counts are not adjusted.
   */
  public CatalogueState withRunsAfter(long after) {
    var changed = new TreeMap<Day, DayEntry>();
    days.forEach((day, entry) -> {
      if (entry.version() > after) {
        List<RunRef> runs = entry.runs().stream().filter(run -> run.commit() > after).toList();
        changed.put(day, entry.withRuns(TreePVector.from(runs), entry.superseded()));
      }
    });
    return withDays(TreePMap.from(changed));
  }

  /** The same with other tombstones; row counts are not adjusted. */
  public CatalogueState withTombstones(PVector<Tombstone> newTombstones) {
    return with(next -> next.tombstones = newTombstones);
  }

  /**
   * Returns this state without idempotency keys. Readers need none, and a long read would otherwise
   * keep expired keys on the heap.
   */
  public CatalogueState withoutTokens() {
    return withTokens(TokenWindow.EMPTY);
  }

  CatalogueState withTokens(TokenWindow newTokens) {
    return with(next -> next.tokens = newTokens);
  }

  CatalogueState withCondemned(MapPSet<ChunkId> newCondemned, long epoch) {
    return with(next -> {
      next.condemned = newCondemned;
      next.condemnEpoch = epoch;
    });
  }

  /** This state with another journal, given as serialized records. */
  public CatalogueState withJournal(List<ByteString> records) {
    return withRetention(
        new Retention(
            retention.floor(),
            retention.marks(),
            Journal.of(records),
            retention.reversals(),
            restorations()));
  }

  CatalogueState withRetention(Retention newRetention) {
    return with(next -> next.retention = newRetention);
  }

  CatalogueState withStationPages(List<ChunkId> newPages) {
    return with(next -> {
      next.stationPages = List.copyOf(newPages);
      next.runsEpoch++;
    });
  }

  /** Applies a change of edits as the state's last commit. */
  CatalogueState withEdits(EditsDelta delta) {
    Edits changed = edits.with(delta, commit, timeMicros);
    var pages = new LinkedHashSet<>(stationPages);
    var obsolete = new HashSet<>(edits.pages());
    obsolete.removeAll(changed.pages());
    pages.removeAll(obsolete);
    Stream.concat(delta.getShortenedList().stream(), delta.getBatchesList().stream())
        .forEach(batch -> pages.addAll(Catalogue.ids(batch.getPagesList())));
    CatalogueState next =
        pages.equals(Set.copyOf(stationPages)) ? this : withStationPages(List.copyOf(pages));
    return next.withEdits(changed);
  }

  /**
   * Returns a view for one request of a partner, in which that partner's rules apply too. Only for
   * reads.
   */
  public CatalogueState withGuests(List<Edit> rules) {
    return with(next -> next.edits = edits.withGuests(rules));
  }

  CatalogueState withEdits(Edits newEdits) {
    return with(next -> {
      next.edits = newEdits;
      next.runsEpoch++;
    });
  }

  CatalogueState withRestore(RestoreParts parts) {
    return with(next -> next.restore = parts);
  }

  CatalogueState withRoster(Roster newRoster) {
    return with(next -> next.roster = newRoster);
  }

  public CatalogueState withRegisters(Registers newRegisters) {
    return with(next -> next.registers = newRegisters);
  }

  /**
   * Replaces the objects. Their manifests and index refer to chunks, so this increases {@link
   * #runsEpoch}.
   */
  CatalogueState withObjects(StoredObjects newObjects) {
    return with(next -> {
      next.objects = newObjects;
      next.runsEpoch++;
    });
  }

  /** Returns this state with the next commit number, stamped with the state's time. */
  CatalogueState committed() {
    return committedAs(commit + 1);
  }

  CatalogueState committedAs(long number) {
    return with(next -> {
      next.commit = number;
      next.retention = retention.committed(number, timeMicros);
      next.restore = RestoreParts.NONE;
    });
  }

  CatalogueState at(long newTimeMicros) {
    return with(next -> next.timeMicros = newTimeMicros);
  }

  CatalogueState named(String newClusterId) {
    return with(next -> next.clusterId = newClusterId);
  }

  /**
   * Returns a restored catalogue as the successor of this state. The cluster keeps its id,
   * condemned chunks, members and registers. Time does not go back, and both epochs exceed those of
   * either state, so that all work prepared earlier conflicts.
   */
  CatalogueState replacedBy(CatalogueState other) {
    return other.with(next -> {
      next.clusterId = clusterId;
      next.timeMicros = Math.max(timeMicros, other.timeMicros);
      next.tokens = other.tokens.expire(next.timeMicros);
      next.condemned = condemned;
      next.condemnEpoch = Math.max(condemnEpoch, other.condemnEpoch) + 1;
      next.runsEpoch = Math.max(runsEpoch, other.runsEpoch) + 1;
      next.restore = RestoreParts.NONE;
      next.roster = roster;
      next.registers = registers;
    });
  }

  private CatalogueState with(Consumer<Next> change) {
    var next = new Next(this);
    change.accept(next);
    return next.state();
  }

  /** A mutable copy of a state's fields, from which the next state is built. */
  private static final class Next {
    String clusterId;
    long commit;
    long timeMicros;
    TreePMap<Day, DayEntry> days;
    PVector<Tombstone> tombstones;
    TokenWindow tokens;
    MapPSet<ChunkId> condemned;
    long condemnEpoch;
    long runsEpoch;
    Retention retention;
    List<ChunkId> stationPages;
    RestoreParts restore;
    Roster roster;
    Registers registers;
    StoredObjects objects;
    InlineChunks inline;
    Edits edits;

    Next(CatalogueState from) {
      clusterId = from.clusterId;
      commit = from.commit;
      timeMicros = from.timeMicros;
      days = from.days;
      tombstones = from.tombstones;
      tokens = from.tokens;
      condemned = from.condemned;
      condemnEpoch = from.condemnEpoch;
      runsEpoch = from.runsEpoch;
      retention = from.retention;
      stationPages = from.stationPages;
      restore = from.restore;
      roster = from.roster;
      registers = from.registers;
      objects = from.objects;
      inline = from.inline;
      edits = from.edits;
    }

    CatalogueState state() {
      return new CatalogueState(
          clusterId,
          commit,
          timeMicros,
          days,
          tombstones,
          tokens,
          condemned,
          condemnEpoch,
          runsEpoch,
          retention,
          stationPages,
          restore,
          roster,
          registers,
          objects,
          inline,
          edits);
    }
  }

  /** The rows of the days that a range touches; the range must not be empty. */
  public long rowsOfDays(TimeRange range) {
    long rows = 0;
    for (Map.Entry<Day, DayEntry> day : daysBetween(range.firstDay(), range.lastDay())) {
      rows += day.getValue().rows();
    }
    return rows;
  }
}
