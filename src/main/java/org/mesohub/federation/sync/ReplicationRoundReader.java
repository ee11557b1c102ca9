package org.mesohub.federation.sync;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.FederationApi.GivenPart;
import org.mesohub.api.routing.Choice;
import org.mesohub.api.routing.PassCursor;
import org.mesohub.federation.LocalCommits;
import org.mesohub.observation.Day;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.catalog.DayEntry;
import org.mesohub.storage.scan.AnswerBatch;
import org.mesohub.storage.scan.CommittedRows;
import org.mesohub.storage.scan.DisclosedVersions;
import org.mesohub.storage.store.StoreException;

/**
 * Reads the rows of one replication round for another cluster, day by day. Used by one thread at a
 * time, which may block on storage.
 */
final class ReplicationRoundReader implements AutoCloseable {

  /** An unread day, and the range of commits to read from it. */
  private record Pending(Day day, CommittedRows.Span span) {}

  /**
   * The state of a round that skips a damaged day. It emits no end-of-day markers, which would move
   * the cursor past that day.
   */
  private record Bypass(SentAheadTracker.Stuck position, long upTo, StoreException cause) {}

  private final LocalCommits commits;
  private final Choice choice;
  private final DisclosedVersions disclosed;
  private final PassCursor position;
  private final SentAheadTracker sentAhead;
  private final CommittedRows.Span span;
  private final Deque<Pending> days = new ArrayDeque<>();
  private @Nullable Bypass damage;
  private LocalCommits.@Nullable Kept pinned;
  private @Nullable CommittedRows current;

  /**
   * @param from name of this cluster
   * @param to name of the receiving cluster
   * @param position the cursor of a round in progress
   */
  ReplicationRoundReader(
      LocalCommits commits,
      Choice choice,
      DisclosedVersions disclosed,
      String from,
      String to,
      PassCursor position,
      SentAheadTracker sentAhead) {
    this.commits = commits;
    this.choice = choice;
    this.disclosed = disclosed;
    this.position = position;
    this.sentAhead = sentAhead;
    this.span = new CommittedRows.Span(position.commit(), position.round(), choice::has, from, to);
    days(commits.now(), position, choice).forEach(day -> days.add(new Pending(day, span)));
  }

  /** Days that may have rows of a round, ascending. */
  static List<Day> days(CatalogueState state, PassCursor position, Choice choice) {
    var days = new ArrayList<Day>();
    for (Map.Entry<Day, DayEntry> day : state.days().entrySet()) {
      int epochDay = day.getKey().epochDay();
      if (epochDay >= position.nextDay()
          && day.getValue().version() > position.commit()
          && choice.has(epochDay, day.getValue().networks())) {
        days.add(day.getKey());
      }
    }
    return days;
  }

  /**
   * The next part; null when the round has no more. Fails as CORRUPT in the end if a day could not
   * be read.
   */
  @Nullable GivenPart next() {
    for (Pending day = days.peek(); day != null; day = days.peek()) {
      AnswerBatch rows = null;
      try {
        rows = read(day);
      } catch (StoreException e) {
        if (!StoreException.isDamage(e)) {
          throw e;
        }
        if (damage == null) {
          close();
          skipDamagedDay(day.day, e);
          continue;
        }
      }
      if (rows == null) {
        close();
        days.remove();
      }
      if (rows != null || damage == null) {
        return new GivenPart(day.day.epochDay(), rows);
      }
    }
    Bypass stuck = damage;
    if (stuck != null) {
      sentAhead.sent(span.to(), stuck.position, stuck.upTo);
      throw new ApiException(
          ApiException.Reason.CORRUPT,
          "other days are replicated, but " + stuck.cause.getMessage(),
          stuck.cause);
    }
    return null;
  }

  private @Nullable AnswerBatch read(Pending day) {
    CommittedRows reader = current;
    if (reader == null) {
      LocalCommits.Kept state = commits.keep();
      pinned = state;
      reader = new CommittedRows(commits.engine(), state.state(), day.day, day.span, disclosed);
      current = reader;
    }
    return reader.next();
  }

  /**
   * Replaces the rest of the round by all that the other cluster lacks of intact days, newer
   * commits included.
   */
  private void skipDamagedDay(Day damaged, StoreException cause) {
    var stuck =
        new SentAheadTracker.Stuck(position.choice(), position.commit(), position.round(), damaged);
    CatalogueState now = commits.now();
    OptionalLong sent = sentAhead.upTo(span.to(), stuck);
    damage = new Bypass(stuck, now.commit(), cause);
    days.clear();
    now.days()
        .forEach((day, entry) -> {
          long after =
              sent.orElse(day.compareTo(damaged) <= 0 ? position.round() : position.commit());
          if (entry.version() > after && choice.has(day.epochDay(), entry.networks())) {
            days.add(
                new Pending(
                    day,
                    new CommittedRows.Span(
                        after, now.commit(), choice::has, span.from(), span.to())));
          }
        });
  }

  /** Closes the reader of the current day, and unpins its snapshot. */
  @Override
  public void close() {
    CommittedRows reader = current;
    if (reader != null) {
      reader.close();
      current = null;
    }
    LocalCommits.Kept state = pinned;
    if (state != null) {
      state.close();
      pinned = null;
    }
  }
}
