package org.mesohub.input.ingest.undo;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.mesohub.api.ApiException.Reason;
import org.mesohub.api.Commits;
import org.mesohub.input.ingest.commit.EstimatedCells;
import org.mesohub.input.ingest.sensor.ValueCorrector;
import org.mesohub.observation.Day;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.notice.ChangeCode;
import org.mesohub.proto.internal.v1.CommitRecord;
import org.mesohub.proto.internal.v1.RepeatedStation;
import org.mesohub.proto.internal.v1.Repeats;
import org.mesohub.proto.internal.v1.Reversal;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.catalog.Reversals;
import org.mesohub.storage.catalog.Tombstones;
import org.mesohub.storage.scan.Selection;
import org.mesohub.storage.scan.StoredVersions;
import org.mesohub.storage.segment.Origin;
import org.mesohub.storage.segment.Retraction;
import org.mesohub.storage.segment.RevertDiff;
import org.mesohub.storage.segment.Tombstone;
import org.mesohub.storage.segment.VersionBatch;

/** The first pass of a revert: checks that it is possible, and finds the versions to hide. */
final class RevertSurvey {
  private final StoredVersions stored;
  private final CatalogueState state;
  private final RevertTarget target;
  private final Refusals refuse;
  private final Reversal.Builder reversal = Reversal.newBuilder();
  private final RevertDiff diff;
  private final Commits.Revert request;
  private final LaterPuts later;

  /** The puts that are undone or reinstated and that repeated stored cells. */
  private final List<Repeats> toggled;

  /** The sources of the versions that the target wrote. */
  private final Set<String> sources = new HashSet<>();

  private final Set<Long> reverts = new HashSet<>();

  /** The tombstones of the target itself. */
  private final List<Tombstone> deletions;

  /**
   * The tombstones of versions that are already reverted, or were deleted at or below the low
   * watermark.
   */
  private final List<Tombstone> alreadyHidden;

  private final KeyBounds affected = new KeyBounds();
  private final KeyBounds obsolete = new KeyBounds();
  private final Set<Long> obsoleteReverts = new HashSet<>();
  private final Set<Day> found = new HashSet<>();
  private long sinceMicros = Long.MAX_VALUE;
  private long oldest;
  private boolean pending;

  RevertSurvey(StoredVersions stored, RevertTarget target, Commits.Revert request) {
    this.stored = stored;
    this.state = stored.at();
    this.request = request;
    this.refuse = new Refusals(request);
    reversal.setCommit(state.commit() + 1).setTarget(Tombstones.toProto(target.whole()));
    reversal.setPutId(request.putId());
    target.putRows().forEach(rows -> reversal.addPutRows(Tombstones.toProto(rows)));
    this.later = new LaterPuts(state, reversal.build());
    this.toggled = later.toggled();
    this.target = target.including(toggled);
    Reversals earlier = state.retention().reversals();
    earlier.list().forEach(one -> reverts.add(one.getCommit()));
    List<Tombstone> all = state.tombstones();
    this.diff =
        new RevertDiff(
            all,
            earlier.logicalView(all),
            (target.isEmpty() ? earlier : earlier.plus(reversal.build())).logicalView(all),
            stored.rank(),
            later::of,
            stored.renamed(),
            new EstimatedCells(state.edits().rules()));
    List<Long> commits = target.versions().commits();
    this.deletions = all.stream().filter(t -> target.versions().has(t.commit(), "")).toList();
    this.alreadyHidden =
        earlier.logicalView(all.stream().filter(t -> t.commit() <= state.floor()).toList());
    this.oldest = commits.isEmpty() ? Long.MAX_VALUE : commits.get(0);
    this.pending =
        !target.onlyPuts()
            && earlier.active().stream()
                .noneMatch(r -> Reversals.undoes(r, commits.get(0), "", ""));
    for (Repeats put : toggled) {
      pending = true;
      oldest = target.onlyPuts() ? Math.min(oldest, put.getCommit()) : oldest;
    }
  }

  /** The days of the target, with those on which its puts repeated stored cells. */
  TreeSet<Day> withRepeated(List<Day> days) {
    var all = new TreeSet<>(days);
    for (Repeats put : toggled) {
      state
          .daysBetween(Day.of(put.getFromUs()), Day.of(put.getToUs() - 1))
          .forEach(day -> all.add(day.getKey()));
    }
    return all;
  }

  /**
   * Reads the days of the target. Blocks.
   *
   * @return false if it is already reverted
   */
  boolean read(Collection<Day> days) {
    toggled.forEach(put ->
        refuse.requireAllowed(
            put.getStationsList().stream().map(RepeatedStation::getNetwork).toList()));
    refuse.requireAllowed(target.networks());
    for (Day day : days) {
      stored.forEachWithDeleted(day, target.networks(), batch -> add(day, batch));
    }
    refuse.requireAllowed(affected.networks());
    if (target.isEmpty()) {
      oldest = obsoleteReverts.stream().reduce(oldest, Math::min);
      return !obsoleteReverts.isEmpty();
    }
    refuse.requireHistory(oldest, state);
    // A revert that concerned no rows has no days to lose.
    if (reverts.contains(oldest)
        ? days.isEmpty() && !target.range().isEmpty()
        : found.isEmpty() && !onlyRepeated()) {
      throw target.onlyPuts() && target.days() == 0
          ? refuse.because(Reason.NOT_FOUND, ChangeCode.NOTHING_TO_REVERT.of())
          : refuse.because(
              Reason.HISTORY_EXPIRED,
              "retention, a purge or a repair has dropped its rows; only a backup has them");
    }
    boolean wholeCommit = request.putId().isEmpty() && request.source().isEmpty();
    if (pending
        && wholeCommit
        && target.onlyPuts()
        && sources.size() > 1
        && !request.allSources()
        && !isCorrection(request.commit())) {
      throw refuse.because(
          Reason.INVALID, ChangeCode.COMMIT_IS_SHARED.of(sources.size(), request.commit()));
    }
    return pending;
  }

  /** Whether the target is a source with a put that changed nothing. */
  private boolean onlyRepeated() {
    return !request.source().isEmpty() && later.hasUnchanged(request.source());
  }

  /**
   * Reports the later puts whose repeated cells are retained, and the puts whose cells may be lost.
   */
  Commits.Repeated repeated(long retainedRows, Set<String> retainedSources) {
    return later.report(
        retainedRows, retainedSources, oldest, affected.range(), sources, request.networks());
  }

  private void add(Day day, VersionBatch batch) {
    BitSet written = RevertDiff.hidden(batch, target.written());
    if (!written.isEmpty() || !RevertDiff.hidden(batch, deletions).isEmpty()) {
      found.add(day);
    }
    // Versions that are already reverted count too: that revert may be reverted before this one.
    written.stream().forEach(row -> affected.add(batch.rows(), row));
    written.stream().forEach(row -> sources.add(batch.origins().get(batch.origin()[row]).source()));
    written.and(RevertDiff.visible(batch, alreadyHidden));
    if (!reverts.contains(request.commit())) {
      ShiftReverts.requireUnmoved(state, request, batch, written);
    }
    for (int row : written.stream().toArray()) {
      Origin origin = batch.origins().get(batch.origin()[row]);
      if (!origin.cluster().isEmpty()) {
        throw refuse.copied();
      }
      pending = true;
      oldest = Math.min(oldest, origin.commit());
    }
    diff.affected(batch).stream().forEach(row -> affected.add(batch.rows(), row));
    for (int row : diff.obsolete(batch).stream().toArray()) {
      Origin origin = batch.origins().get(batch.origin()[row]);
      obsolete.add(batch.rows(), row);
      sinceMicros = Math.min(sinceMicros, origin.originTimeMicros());
      if (reverts.contains(origin.commit())) {
        obsoleteReverts.add(origin.commit());
      }
    }
  }

  /** Whether a put that came after this survey has repeated cells that the revert may change. */
  boolean missesRepeats(CatalogueState current) {
    return later.hasOthers(current, affected.range());
  }

  /** Returns the journal's description of the reverted target. */
  String undone() {
    return (target.isEmpty() ? "the precedence of restored values in the join of " : "")
        + request.target();
  }

  RevertDiff diff() {
    return diff;
  }

  /** Bounds of the rows concerned. */
  Selection rows() {
    return Selection.ALL.withRange(affected.range()).withNetworks(affected.networks());
  }

  int droppedDays() {
    return Math.max(0, target.days() - found.size());
  }

  /** Returns the catalogue's record of the revert. */
  Reversal reversal() {
    TimeRange range = target.onlyPuts() ? affected.range() : target.range();
    return reversal
        .clone()
        .setOldest(oldest)
        .addAllRepeats(later.carried())
        .setFromUs(range.fromMicros())
        .setToUs(range.toMicros())
        .addAllNetworks(new TreeSet<>(target.onlyPuts() ? affected.networks() : target.networks()))
        .build();
  }

  /** The tombstones to commit. */
  List<Tombstone> tombstones() {
    if (obsolete.range().isEmpty()) {
      return List.of();
    }
    List<Tombstone> tombstones = new ArrayList<>(target.putRows());
    if (tombstones.isEmpty() || !obsoleteReverts.isEmpty()) {
      tombstones.add(
          retraction()
              .within(
                  obsolete.range(), obsolete.networks(), obsolete.stations(), state.timeMicros()));
    }
    return tombstones;
  }

  private Retraction retraction() {
    Retraction whole = target.whole();
    List<Long> commits = new ArrayList<>(whole.commits());
    commits.addAll(obsoleteReverts);
    return new Retraction(commits, whole.source(), whole.sourceUpTo(), sinceMicros);
  }

  /** Days on which the tombstones may hide versions of earlier reverts. Blocks. */
  List<Day> daysOfEarlierReverts() {
    if (obsoleteReverts.isEmpty()) {
      return List.of();
    }
    return new RevertTarget(
            Retraction.of(obsoleteReverts),
            List.of(),
            obsolete.range(),
            obsolete.networks(),
            true,
            0)
        .search(stored);
  }

  /** A correction of sensors is one change, although its values keep their sources. */
  private boolean isCorrection(long commit) {
    CommitRecord record = state.retention().journal().get(commit);
    return record != null && ValueCorrector.made(record);
  }
}
