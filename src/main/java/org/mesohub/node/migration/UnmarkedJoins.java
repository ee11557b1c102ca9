package org.mesohub.node.migration;

import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.input.ingest.EarlierRenames;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.station.Change;
import org.mesohub.observation.station.Edit;
import org.mesohub.observation.station.Join;
import org.mesohub.observation.station.Ledger;
import org.mesohub.observation.station.Renames;
import org.mesohub.observation.station.StoredId;
import org.mesohub.storage.scan.Answer;
import org.mesohub.storage.scan.AnswerBatch;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.Selection;
import org.mesohub.storage.scan.StoredVersions;
import org.mesohub.storage.scan.VersionRead;
import org.mesohub.storage.segment.Origin;
import org.mesohub.storage.segment.RowKey;

/**
 * Finds the renames that joined two stations without a {@link Join}, as 0.3.0 stored them, from the
 * rows that were committed before them. Blocks.
 *
 * <p>They are not amended automatically, because that would prevent a rollback, and change values
 * for which users may have compensated.
 */
public record UnmarkedJoins(StoredVersions stored) implements EarlierRenames {
  @Override
  public Map<Edit, String> warnings(Predicate<StationKey> stations) {
    List<Edit> renames =
        ledger().inForce().stream()
            .filter(edit -> isPlain(edit) && stations.test(edit.station()))
            .toList();
    var firstPut = new HashMap<StationKey, Long>();
    forEachVersion(
        renames.stream().map(UnmarkedJoins::target),
        (key, origin) -> firstPut.merge(key.station(), origin.originTimeMicros(), Math::min));
    var warnings = new HashMap<Edit, String>();
    for (Edit edit : renames) {
      if (firstPut.getOrDefault(target(edit), Long.MAX_VALUE) <= edit.stamp().timeMicros()
          && isAmendable(edit)
          && !period(target(edit), edit).isEmpty()) {
        warnings.put(
            edit,
            "%1$s was renamed onto the existing station %2$s without a join, so their edits and rain counters are mixed; separate them with 'mesohub station rename %1$s %2$s --join'"
                .formatted(edit.station(), target(edit).station()));
      }
    }
    return warnings;
  }

  @Override
  public @Nullable Edit amended(Edit requested) {
    Edit last =
        ledger().renames().events(requested.station()).stream()
            .filter(edit ->
                edit.change() instanceof Change.Rename
                    && edit.station().equals(requested.station())
                    && target(edit).equals(target(requested)))
            .reduce((earlier, later) -> later)
            .orElse(null);
    if (last == null || !isPlain(last) || !isAmendable(last)) {
      return null;
    }
    TimeRange target = period(target(last), last);
    return target.isEmpty()
        ? null
        : last.with(
            new Change.Rename(
                target(last).station(), new Join(period(last.station(), last), target)));
  }

  private Ledger ledger() {
    return stored.at().edits().ledger();
  }

  private static boolean isPlain(Edit edit) {
    return edit.change() instanceof Change.Rename rename
        && rename.join() == null
        && edit.stamp().cluster().isEmpty();
  }

  private static StationKey target(Edit rename) {
    return new StationKey(rename.station().network(), ((Change.Rename) rename.change()).id());
  }

  private Renames before(Edit rename) {
    return new Renames(
        ledger().renames().events(rename.station()).stream()
            .takeWhile(edit -> Edit.ORDER.compare(edit, rename) < 0)
            .toList());
  }

  /** Whether a rename's ids belonged to two stations, and neither has been released since. */
  private boolean isAmendable(Edit rename) {
    Renames then = before(rename);
    return !then.idsOf(rename.station()).contains(target(rename))
        && Stream.of(rename.station(), target(rename))
            .allMatch(id -> then.periods(id).equals(ledger().renames().periods(id)));
  }

  /** The period of record that the station of an id had at a rename. */
  private TimeRange period(StationKey id, Edit rename) {
    Renames ids = before(rename);
    long renamedAt = rename.stamp().timeMicros();
    var times = new LongSummaryStatistics();
    forEachVersion(
        ids.storedIds(id).stream().map(StoredId::id),
        (key, origin) -> {
          if (Math.max(origin.originTimeMicros(), key.timeMicros()) <= renamedAt
              && ids.current(key.station(), key.timeMicros()).equals(ids.current(id))) {
            times.accept(key.timeMicros());
          }
        });
    return times.getCount() == 0 ? Join.NO_ROWS : new TimeRange(times.getMin(), times.getMax() + 1);
  }

  private void forEachVersion(Stream<StationKey> ids, BiConsumer<RowKey, Origin> action) {
    List<StationSelector> named =
        ids.distinct().map(id -> new StationSelector(id.network(), id.station())).toList();
    if (named.isEmpty()) {
      return;
    }
    Query keys =
        Query.builder(Selection.ALL.withStations(named))
            .variables(Query.KEYS_ONLY)
            .history(true)
            .versions(VersionRead.UNFILTERED)
            .build();
    try (Answer versions = stored.engine().open(stored.at(), keys)) {
      for (AnswerBatch batch; (batch = versions.next()) != null; ) {
        int[] origin = Objects.requireNonNull(batch.origin());
        for (int row = 0; row < batch.rows().rows(); row++) {
          action.accept(RowKey.of(batch.rows(), row), batch.origins().get(origin[row]));
        }
      }
    }
  }
}
