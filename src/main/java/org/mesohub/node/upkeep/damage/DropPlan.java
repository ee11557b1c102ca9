package org.mesohub.node.upkeep.damage;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.Damage;
import org.mesohub.api.Damage.Kind;
import org.mesohub.api.Repairs;
import org.mesohub.node.upkeep.References;
import org.mesohub.observation.Day;
import org.mesohub.observation.TimeRange;
import org.mesohub.proto.internal.v1.DayDrop;
import org.mesohub.proto.internal.v1.DropDamaged;
import org.mesohub.proto.internal.v1.Entry;
import org.mesohub.proto.internal.v1.KeptObjects;
import org.mesohub.proto.internal.v1.RunSwap;
import org.mesohub.storage.catalog.Catalogue;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.catalog.DayEntry;
import org.mesohub.storage.catalog.ObjectIndex;
import org.mesohub.storage.catalog.RunBodies;
import org.mesohub.storage.catalog.RunRef;
import org.mesohub.storage.catalog.StoredObject;
import org.mesohub.storage.catalog.StoredObjects;
import org.mesohub.storage.catalog.Superseded;
import org.mesohub.storage.scan.ChunkSource;
import org.mesohub.storage.scan.QueryEngine;
import org.mesohub.storage.scan.Selection;
import org.mesohub.storage.segment.ChunkId;
import org.mesohub.storage.segment.ChunkSummary;
import org.mesohub.storage.segment.Manifest;
import org.mesohub.storage.segment.object.ObjectContent;

/**
 * How a catalogue gives up the content of lost chunks: the log entries, the state after them, and
 * what is lost. A damaged run keeps its intact chunks under a new manifest. Making a plan blocks,
 * and stores nothing.
 */
public final class DropPlan {
  /** Days of one entry, and its references from days to runs: it stays far below a megabyte. */
  private static final int DAYS_MAX = 128;

  private static final int RUNS_MAX = 4_096;

  /**
   * A run with lost chunks.
   *
   * @param lost its lost chunks; null when its manifest is lost
   * @param intact the others
   */
  private record Broken(
      RunSwap swap, @Nullable List<ChunkSummary> lost, List<ChunkSummary> intact) {}

  private final Damage damage;
  private final Set<ChunkId> lost;
  private final PlannedChunks chunks;
  private final QueryEngine engine;
  private final List<DropDamaged> entries = new ArrayList<>();
  private final List<Repairs.DayLoss> days = new ArrayList<>();
  private final List<String> objects = new ArrayList<>();

  /** Last commit of the state that was read; {@link #state} is ahead of it. */
  private final long readCommit;

  private CatalogueState state;
  private long stationPages;
  private long objectCount;
  private long uploads;

  private DropPlan(CatalogueState state, ChunkSource stored, Damage damage) {
    this.state = state;
    this.readCommit = state.commit();
    this.damage = damage;
    this.lost = damage.ids();
    this.chunks = new PlannedChunks(stored, lost);
    this.engine = new QueryEngine(chunks);
  }

  /** Gives up the chosen lost chunks, and all others of their days. The state must be pinned. */
  public static DropPlan of(
      CatalogueState state, ChunkSource stored, Damage damage, Set<ChunkId> chosen) {
    var wanted =
        new Damage(
            true, damage.losses().stream().filter(loss -> chosen.contains(loss.id())).toList(), 0);
    var plan = new DropPlan(state, stored, damage);
    if (!wanted.isEmpty()) {
      plan.rows(wanted.days().keySet());
      plan.stations(chosen);
      if (Stream.of(Kind.OBJECT_INDEX_PAGE, Kind.OBJECT_PAGE, Kind.OBJECT_BLOCK)
          .anyMatch(kind -> wanted.count(kind) > 0)) {
        plan.objects();
      }
    }
    return plan;
  }

  /** Gives up the lost rows of those days in which a deletion covers all of them. */
  public static DropPlan ofDeletion(
      CatalogueState state, ChunkSource stored, Damage damage, Selection deleted) {
    var plan = new DropPlan(state, stored, damage);
    Map<RunRef, Broken> broken = plan.broken();
    Set<Day> covered = new TreeSet<>(damage.days().keySet());
    covered.removeIf(day -> !isCovered(day, state.days().get(day), broken, deleted));
    if (!covered.isEmpty()) {
      plan.rows(covered);
    }
    return plan;
  }

  private static boolean isCovered(
      Day day, @Nullable DayEntry entry, Map<RunRef, Broken> broken, Selection deleted) {
    if (entry == null || !deleted.stations().isEmpty()) {
      return false;
    }
    for (RunRef run : entry.runs()) {
      Broken one = broken.get(run);
      if (one != null
          && !(one.lost == null
              ? covers(deleted, day.range(), entry.networks())
              : one.lost.stream()
                  .filter(chunk -> overlaps(chunk, day))
                  .allMatch(chunk ->
                      covers(
                          deleted,
                          new TimeRange(chunk.timeMinMicros(), chunk.timeMaxMicros() + 1)
                              .intersect(day.range()),
                          chunk.networks().stream()
                              .filter(entry.networks()::contains)
                              .toList())))) {
        return false;
      }
    }
    return true;
  }

  private static boolean covers(Selection deleted, TimeRange range, Collection<String> networks) {
    return deleted.range().intersect(range).equals(range)
        && (deleted.networks().isEmpty() || deleted.networks().containsAll(networks));
  }

  /** The entries, to be applied in order. */
  public List<DropDamaged> entries() {
    return List.copyOf(entries);
  }

  /** New manifests and pages; they must be stored before the entries are proposed. */
  public Map<ChunkId, byte[]> made() {
    return chunks.made();
  }

  /** The state after the entries. */
  public CatalogueState state() {
    return state;
  }

  /** The chunks of {@link #state}. */
  public ChunkSource chunks() {
    return chunks;
  }

  /** What is given up. */
  public Repairs.Dropped dropped() {
    return new Repairs.Dropped(
        List.copyOf(days), stationPages, objectCount, List.copyOf(objects), uploads);
  }

  private Map<RunRef, Broken> broken() {
    Map<RunRef, Broken> broken = new HashMap<>();
    for (RunRef run : References.storedRuns(state).keySet()) {
      ChunkId id = ((RunRef.Body.Stored) run.body()).manifest();
      var swap = RunSwap.newBuilder().setRun(RunBodies.toProto(run));
      if (lost.contains(id)) {
        broken.put(run, new Broken(swap.build(), null, List.of()));
        continue;
      }
      List<List<ChunkSummary>> runs = chunks.manifest(id).runs();
      List<ChunkSummary> gone =
          runs.stream().flatMap(List::stream).filter(chunk -> lost.contains(chunk.id())).toList();
      if (gone.isEmpty()) {
        continue;
      }
      List<List<ChunkSummary>> left =
          runs.stream()
              .map(some -> some.stream().filter(chunk -> !lost.contains(chunk.id())).toList())
              .filter(some -> !some.isEmpty())
              .toList();
      if (!left.isEmpty()) {
        swap.setManifest(ByteString.copyFrom(chunks.add(new Manifest(left).encode()).hash()));
      }
      broken.put(run, new Broken(swap.build(), gone, left.stream().flatMap(List::stream).toList()));
    }
    return broken;
  }

  /**
   * Days that list a damaged run but have lost nothing get its new manifest too, so that nothing
   * names the lost chunks in the end.
   */
  private void rows(Set<Day> chosen) {
    Map<RunRef, Broken> broken = broken();
    var entry = DropDamaged.newBuilder();
    for (Map.Entry<Day, DayEntry> e : state.days().entrySet()) {
      Day day = e.getKey();
      var drop = DayDrop.newBuilder().setEpochDay(day.epochDay()).setBasis(e.getValue().version());
      for (RunRef run : e.getValue().runs()) {
        Broken one = broken.get(run);
        if (one == null) {
          continue;
        }
        boolean loses =
            one.lost == null || one.lost.stream().anyMatch(chunk -> overlaps(chunk, day));
        if (loses && !chosen.contains(day)) {
          continue;
        }
        drop.setChanged(drop.getChanged() || loses);
        if (one.intact.stream().anyMatch(chunk -> overlaps(chunk, day))) {
          drop.addReplaced(entry.getRunsCount());
        } else {
          drop.addRemoved(entry.getRunsCount());
        }
        entry.addRuns(one.swap);
      }
      if (drop.getReplacedCount() + drop.getRemovedCount() > 0) {
        entry.addDays(drop);
      }
      if (entry.getDaysCount() == DAYS_MAX || entry.getRunsCount() >= RUNS_MAX) {
        add(counted(entry));
        entry = DropDamaged.newBuilder();
      }
    }
    if (entry.getDaysCount() > 0) {
      add(counted(entry));
    }
  }

  private static boolean overlaps(ChunkSummary chunk, Day day) {
    return day.range().overlapsClosed(chunk.timeMinMicros(), chunk.timeMaxMicros());
  }

  /** Fills in the rows and networks that each day has left. */
  private DropDamaged.Builder counted(DropDamaged.Builder entry) {
    CatalogueState after = applied(entry);
    SortedMap<Day, Damage.OfDay> damaged = damage.days();
    for (DayDrop.Builder drop : entry.getDaysBuilderList()) {
      if (!drop.getChanged()) {
        continue;
      }
      var day = new Day(drop.getEpochDay());
      DayEntry old = Objects.requireNonNull(state.days().get(day));
      Damage.OfDay known = damaged.get(day);
      SortedSet<String> networks = known == null ? old.networks() : known.networks();
      long left = count(after, day, Set.of());
      drop.setRows(left);
      networks.stream()
          .filter(network -> left == 0 || count(after, day, Set.of(network)) == 0)
          .forEach(drop::addEmptied);
      days.add(
          new Repairs.DayLoss(
              day,
              networks,
              old.rows() - left,
              left,
              left > 0 && !old.superseded().equals(Superseded.NONE)));
    }
    return entry;
  }

  private long count(CatalogueState at, Day day, Set<String> networks) {
    return engine.count(at, Selection.ALL.withRange(day.range()).withNetworks(networks), 0);
  }

  private void stations(Set<ChunkId> chosen) {
    var entry = DropDamaged.newBuilder();
    state.stationPages().stream()
        .filter(id -> lost.contains(id) && chosen.contains(id))
        .forEach(id -> entry.addStationPages(ByteString.copyFrom(id.hash())));
    stationPages = entry.getStationPagesCount();
    if (stationPages > 0) {
      add(entry);
    }
  }

  /** Builds a new index of the objects that are intact. */
  private void objects() {
    StoredObjects before = state.objects();
    var all = new TreeMap<String, StoredObject>();
    new References(chunks, named -> {}, unreadable -> {})
        .indexed(before, object -> all.put(object.id(), object));
    before.changes().forEach((id, change) -> all.compute(id, (key, old) -> change.object()));
    all.values().stream()
        .filter(object -> isDamaged(object.content()))
        .forEach(object -> objects.add(object.id()));
    objects.forEach(all::remove);
    objectCount = before.count() - all.size();

    Map<String, StoredObjects.Change> kept = new TreeMap<>();
    all.forEach((id, object) -> kept.put(id, new StoredObjects.Change(object.commit(), object)));
    ChunkId root = new ObjectIndex(chunks::page).with(null, kept, chunks::add);
    var command =
        KeptObjects.newBuilder()
            .setBasis(StoredObjects.name(before.index()))
            .setUpTo(readCommit)
            .setKept(StoredObjects.indexed(root, all.values()));
    before
        .uploads()
        .forEach((name, upload) -> {
          if (isDamaged(upload.content())) {
            command.addEndedUploads(StoredObjects.name(name));
          }
        });
    uploads = command.getEndedUploadsCount();
    add(DropDamaged.newBuilder().setObjects(command));
  }

  private boolean isDamaged(ObjectContent content) {
    Set<ChunkId> needed = new HashSet<>();
    new References(chunks, named -> needed.add(named.id()), unreadable -> {}).content(content, "");
    return needed.stream().anyMatch(lost::contains);
  }

  private void add(DropDamaged.Builder entry) {
    state = applied(entry);
    entries.add(entry.build());
  }

  private CatalogueState applied(DropDamaged.Builder entry) {
    entry.setCondemnEpoch(state.condemnEpoch());
    Catalogue.Transition next =
        Catalogue.apply(
            state,
            state.timeMicros(),
            Entry.newBuilder().setFormat(Catalogue.FORMAT).setDropDamaged(entry).build());
    if (!next.answer().hasDone()) {
      throw new IllegalStateException(
          "a drop does not fit the state it was planned for: " + next.answer());
    }
    return next.state();
  }
}
