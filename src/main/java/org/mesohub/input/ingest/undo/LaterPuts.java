package org.mesohub.input.ingest.undo;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.Commits;
import org.mesohub.input.ingest.commit.RepeatRecorder;
import org.mesohub.observation.Column;
import org.mesohub.observation.Day;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.proto.internal.v1.CommitRecord;
import org.mesohub.proto.internal.v1.RecordedPut;
import org.mesohub.proto.internal.v1.RepeatedStation;
import org.mesohub.proto.internal.v1.Repeats;
import org.mesohub.proto.internal.v1.Reversal;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.catalog.Journal;
import org.mesohub.storage.catalog.Reversals;
import org.mesohub.storage.segment.Origin;
import org.mesohub.storage.segment.RepeatedCells.Repeat;
import org.mesohub.storage.segment.RowKey;

/** The puts that repeated stored cells, as one revert sees them. For one thread. */
final class LaterPuts {
  /** Most bytes of repeat records that a revert carries in its log entry. */
  private static final int RETAINED_BYTES_MAX = 256 << 10;

  private static final int NAMES_MAX = 1_000;

  private final class Put {
    final Repeats record;
    final boolean inEffectBefore;
    final boolean inEffectAfter;
    boolean carriedEarlier;
    boolean retained;
    boolean refused;

    Put(Repeats record) {
      this.record = record;
      this.inEffectBefore = Reversals.isInEffect(activeBefore, record);
      this.inEffectAfter = Reversals.isInEffect(activeAfter, record);
    }

    boolean retain() {
      if (!retained && !refused) {
        int size = carriedEarlier ? 0 : record.getSerializedSize();
        refused = retainedBytes + size > RETAINED_BYTES_MAX;
        retained = !refused;
        retainedBytes += retained ? size : 0;
      }
      return retained;
    }
  }

  private record Station(Put put, RepeatedStation spans) {}

  private final CatalogueState state;
  private final List<Reversal> activeBefore;
  private final List<Reversal> activeAfter;
  private final Set<Repeats> all = new LinkedHashSet<>();
  private final List<Put> puts = new ArrayList<>();
  private final Map<StationKey, List<Station>> stations = new HashMap<>();
  private final Map<Column, Long> hashes = new HashMap<>();
  private int retainedBytes;

  /** The start of the day of the last lookup, and the puts of that station and day. */
  private @Nullable RowKey cachedDay;

  private List<Station> cached = List.of();

  LaterPuts(CatalogueState state, Reversal revert) {
    this.state = state;
    Reversals earlier = state.retention().reversals();
    this.activeBefore = earlier.active();
    this.activeAfter = earlier.plus(revert).active();
    Set<Repeats> carried = new LinkedHashSet<>();
    earlier.list().forEach(one -> carried.addAll(one.getRepeatsList()));
    state.retention().journal().all().forEach(one -> all.addAll(one.getRepeatsList()));
    all.addAll(carried);
    all.stream().filter(one -> one.getCommit() > state.floor()).map(Put::new).forEach(puts::add);
    puts.sort(
        Comparator.<Put>comparingLong(put -> put.record.getCommit())
            .thenComparing(put -> !put.record.getChanged()));
    for (Put put : puts) {
      put.carriedEarlier = carried.contains(put.record);
      for (RepeatedStation one : put.record.getStationsList()) {
        stations
            .computeIfAbsent(
                new StationKey(one.getNetwork(), one.getStation()), key -> new ArrayList<>())
            .add(new Station(put, one));
      }
    }
  }

  /** The records of the puts that the revert undoes or reinstates. */
  List<Repeats> toggled() {
    return puts.stream()
        .filter(put -> put.inEffectBefore != put.inEffectAfter && put.record.getStationsCount() > 0)
        .map(put -> put.record)
        .toList();
  }

  /** Whether a source has a put that changed nothing. */
  boolean hasUnchanged(String source) {
    return puts.stream()
        .anyMatch(p -> !p.record.getChanged() && p.record.getSource().equals(source));
  }

  /** Whether a later state records further puts that repeated cells within a range. */
  boolean hasOthers(CatalogueState current, TimeRange range) {
    return current
        .retention()
        .journal()
        .all()
        .flatMap(commit -> commit.getRepeatsList().stream())
        .anyMatch(put -> overlaps(put, range) && !all.contains(put));
  }

  /** The rows that puts had for a key, oldest first. */
  List<Repeat> of(RowKey key) {
    Day day = Day.of(key.timeMicros());
    var start = new RowKey(key.station(), day.startMicros());
    if (!start.equals(cachedDay)) {
      var range = new TimeRange(day.startMicros(), day.endMicros());
      cachedDay = start;
      cached =
          stations.getOrDefault(key.station(), List.of()).stream()
              .filter(one -> overlaps(one.put.record, range))
              .toList();
    }
    List<Repeat> found = new ArrayList<>();
    for (Station one : cached) {
      Repeats put = one.put.record;
      BitSet set = RepeatRecorder.columnsAt(put, one.spans, key.timeMicros());
      if (!set.isEmpty()) {
        long commit = put.getCommit();
        found.add(
            new Repeat(
                new Origin(
                    commit, "", commit, put.getTimeUs(), put.getSource(), one.spans.getLicence()),
                put.getChanged(),
                column -> {
                  long hash = hashes.computeIfAbsent(column, RepeatRecorder::hash);
                  return set.stream().anyMatch(c -> put.getColumns(c) == hash);
                },
                one.put.inEffectBefore,
                one.put.inEffectAfter,
                one.put::retain));
      }
    }
    return found;
  }

  private static boolean overlaps(Repeats put, TimeRange range) {
    return put.getFromUs() < range.toMicros() && range.fromMicros() < put.getToUs();
  }

  /** The records that the revert depends on. */
  List<Repeats> carried() {
    return puts.stream().filter(p -> p.retained && !p.carriedEarlier).map(p -> p.record).toList();
  }

  /**
   * Reports the puts that may have repeated cells which are not retained.
   *
   * @param oldest the first commit that is reverted
   * @param range bounds the rows that change
   * @param reverted the sources that are reverted
   * @param allowed the networks whose puts the caller may know of
   */
  Commits.Repeated report(
      long retainedRows,
      Set<String> retainedSources,
      long oldest,
      TimeRange range,
      Set<String> reverted,
      Predicate<String> allowed) {
    Journal journal = state.retention().journal();
    boolean complete = journal.get(oldest) != null;
    Set<Repeats> refused =
        puts.stream().filter(put -> put.refused).map(put -> put.record).collect(Collectors.toSet());
    Set<String> sourcesToRepeat = new LinkedHashSet<>();
    Iterable<CommitRecord> later = journal.all().filter(r -> r.getCommit() >= oldest)::iterator;
    for (CommitRecord commit : later) {
      for (Repeats put : withUnrecorded(commit)) {
        if (put.getPutId().isEmpty()) {
          complete = false;
        } else if ((refused.contains(put) || (put.getIncomplete() && overlaps(put, range)))
            && Reversals.isInEffect(activeAfter, put)
            && (put.getChanged() || !reverted.contains(put.getSource()))) {
          if ((!put.getChanged() || commit.getNetworksList().stream().allMatch(allowed))
              && put.getStationsList().stream().allMatch(s -> allowed.test(s.getNetwork()))) {
            sourcesToRepeat.remove(put.getSource());
            sourcesToRepeat.add(put.getSource());
          } else {
            complete = false;
          }
        }
      }
    }
    return new Commits.Repeated(
        retainedRows,
        first(new TreeSet<>(retainedSources)),
        first(sourcesToRepeat),
        complete && sourcesToRepeat.size() <= NAMES_MAX);
  }

  private static List<String> first(Collection<String> names) {
    return names.stream().limit(NAMES_MAX).toList();
  }

  /**
   * Returns a commit's repeat records, preceded by an incomplete placeholder for each put that
   * lacks one.
   */
  private static List<Repeats> withUnrecorded(CommitRecord commit) {
    Set<String> recorded =
        commit.getRepeatsList().stream().map(Repeats::getPutId).collect(Collectors.toSet());
    List<Repeats> records = new ArrayList<>();
    for (RecordedPut put : commit.getPutsList()) {
      if (commit.getKind() == CommitRecord.Kind.PUT
          && put.getUnchanged() + put.getCorrected() > 0
          && !recorded.contains(put.getId())) {
        records.add(
            Repeats.newBuilder()
                .setPutId(put.getId())
                .setSource(Journal.source(commit, put))
                .setChanged(true)
                .setCommit(commit.getCommit())
                .setFromUs(Long.MIN_VALUE)
                .setToUs(Long.MAX_VALUE)
                .setIncomplete(true)
                .build());
      }
    }
    records.addAll(commit.getRepeatsList());
    return records;
  }
}
