package org.mesohub.storage.scan;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.catalog.EditBatch;
import org.mesohub.storage.catalog.Retention;
import org.mesohub.storage.catalog.Retention.Mark;

/**
 * A past state, named by its commit or by a time.
 *
 * @param commit 0 if the time names it
 * @param micros the time; unused with a commit
 * @param nowMicros the clock of the request
 */
public record AsOf(long commit, long micros, long nowMicros) {
  /**
   * The state that was meant.
   *
   * @param commit 0 for the latest
   * @param clockMicros the time that was named, or else the last at which the commit was the newest
   * @param undated the later commits that may precede the named time too
   */
  public record Found(long commit, long clockMicros, long undated) {}

  /**
   * Throws {@link InvalidQueryException} or {@link HistoryExpiredException} unless the state can be
   * read.
   */
  public Found find(CatalogueState at) {
    return commit == 0 ? byTime(at) : byCommit(at);
  }

  private Found byCommit(CatalogueState at) {
    long known = QueryEngine.commit(at, commit);
    long replaced = at.retention().datedAfter(known).map(Mark::timeMicros).orElse(Long.MAX_VALUE);
    return new Found(known, Math.min(nowMicros, replaced), 0);
  }

  private Found byTime(CatalogueState at) {
    refuseUnknownTime(at);
    Retention history = at.retention();
    Mark before = history.datedUpTo(micros).orElseThrow(() -> expired(at));
    Mark after = history.datedAfter(before.commit()).orElse(null);
    long found = before.commit();
    long undated = after == null ? 0 : at.restorations().count(found, after.commit()) - 1;
    if (after != null && undated > 0) {
      if (micros - before.timeMicros() >= Retention.MARKS_APART_MICROS) {
        found = at.restorations().previous(after.commit());
      } else {
        found = lastEdit(at, before, after);
      }
      undated = at.restorations().count(found, after.commit()) - 1;
    }
    if (found < at.floor()) {
      throw expired(at);
    }
    return new Found(found, micros, undated);
  }

  /** Records and rules keep their times for good, so none that precedes the time is left out. */
  private long lastEdit(CatalogueState at, Mark before, Mark after) {
    return at.edits().batches().stream()
        .map(EditBatch::stamp)
        // The time of another cluster's edit, or of a lost one that has returned, is not that of
        // its commit.
        .filter(one -> one.cluster().isEmpty() && !at.restorations().hasLostTime(one.timeMicros()))
        .filter(one -> one.timeMicros() <= micros && one.commit() < after.commit())
        .mapToLong(one -> one.commit())
        .reduce(before.commit(), Math::max);
  }

  private void refuseUnknownTime(CatalogueState at) {
    if (at.commit() == 0) {
      throw refusal(
          "this cluster has no commits, and only the owner of a station has its history; ask that cluster");
    }
    if (micros > Math.max(nowMicros, at.timeMicros())) {
      throw refusal("that is in the future; name a time up to " + text(nowMicros) + ", or now");
    }
    Optional<String> loss = at.restorations().lossAt(micros);
    if (loss.isPresent()) {
      throw refusal(loss.get() + "; use one of those");
    }
  }

  private InvalidQueryException refusal(String cause) {
    return new InvalidQueryException("as of " + text(micros) + ": " + cause);
  }

  private HistoryExpiredException expired(CatalogueState at) {
    long oldest = Math.max(1, at.floor());
    String start =
        at.retention()
            .datedAfter(oldest - 1)
            .map(first -> ", or a time from " + textUp(first.timeMicros()))
            .orElse("");
    return new HistoryExpiredException(
        "as of %s: the history of this cluster begins later, with commit %d; use that commit%s"
            .formatted(text(micros), oldest, start));
  }

  /** A time as messages show it. */
  public static String text(long micros) {
    return Instant.EPOCH.plus(micros, ChronoUnit.MICROS).truncatedTo(ChronoUnit.MILLIS).toString();
  }

  /** Rounded up to a second, so that it can be used as it is shown. */
  private static String textUp(long micros) {
    return text(Math.ceilDiv(micros, 1_000_000) * 1_000_000);
  }
}
