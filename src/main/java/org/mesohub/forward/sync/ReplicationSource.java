package org.mesohub.forward.sync;

import io.vertx.core.Future;
import io.vertx.core.WorkerExecutor;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.FederationApi.Given;
import org.mesohub.api.FederationApi.GivenPart;
import org.mesohub.forward.LocalCommits;
import org.mesohub.query.AnswerBatch;
import org.mesohub.routing.Choice;
import org.mesohub.routing.DaysPart;
import org.mesohub.routing.PassCursor;
import org.mesohub.station.Edit;

/** Serves the rows that another cluster pulls, reading them on workers on demand. */
public final class ReplicationSource implements Given {
  /** Longest silence, well below the timeout of the pulling cluster. */
  private static final long SILENCE_NANOS = 10_000_000_000L;

  /**
   * How a puller learns of rules and renames.
   *
   * @param gaps instead of edits, if it cannot store them
   * @param withheld null if it can
   */
  public record Curation(List<Edit> edits, List<DaysPart> gaps, @Nullable WithheldRows withheld) {}

  private final Curation curation;
  private final boolean withholds;
  private boolean dayHasRows;
  private final WorkerExecutor workers;
  private final long round;
  private final @Nullable ReplicationRoundReader rows;
  private @Nullable Future<?> reading;
  private boolean closed;

  /**
   * @param cluster name of this one
   * @param to the one that fetches
   * @param at how far that one is
   * @param lastCommit of this cluster
   */
  public ReplicationSource(
      LocalCommits commits,
      WorkerExecutor workers,
      String cluster,
      String to,
      Choice choice,
      PassCursor at,
      long lastCommit,
      SentAheadTracker ahead,
      Curation curation) {
    this.curation = curation;
    this.workers = workers;
    this.withholds = !choice.closed().isEmpty();
    boolean lost = at.round() > lastCommit; // by this cluster, and it is told so
    PassCursor under = lost || !at.isBetweenRounds() ? at : at.begin(lastCommit);
    this.round = lost ? lastCommit : under.round();
    this.rows =
        lost ? null : new ReplicationRoundReader(commits, choice, cluster, to, under, ahead);
  }

  @Override
  public List<Edit> edits() {
    return curation.edits;
  }

  @Override
  public List<DaysPart> gaps() {
    return curation.gaps;
  }

  @Override
  public long round() {
    return round;
  }

  @Override
  public <T> Future<@Nullable T> next(Function<GivenPart, T> encode) {
    ReplicationRoundReader from = rows;
    if (from == null || closed) {
      return Future.succeededFuture(null);
    }
    Future<@Nullable T> next =
        workers.executeBlocking(
            () -> {
              ReplicationRoundReader.Part part = nextVisible(from);
              return part == null
                  ? null
                  : encode.apply(new GivenPart(part.epochDay(), part.rows()));
            },
            false);
    reading = next;
    return next;
  }

  /** Skips the ends of days without rows, which would reveal changes of withheld networks. */
  private ReplicationRoundReader.@Nullable Part nextVisible(ReplicationRoundReader from) {
    long begunNanos = System.nanoTime();
    ReplicationRoundReader.Part part = nextPermitted(from);
    while (withholds
        && !dayHasRows
        && part != null
        && part.rows() == null
        && System.nanoTime() - begunNanos < SILENCE_NANOS) {
      part = nextPermitted(from);
    }
    dayHasRows = part != null && part.rows() != null;
    return part;
  }

  private ReplicationRoundReader.@Nullable Part nextPermitted(ReplicationRoundReader from) {
    WithheldRows withheld = curation.withheld;
    while (true) {
      ReplicationRoundReader.Part part = from.next();
      AnswerBatch all = part == null ? null : part.rows();
      if (withheld == null || part == null || all == null) {
        return part;
      }
      AnswerBatch permitted = withheld.remove(all);
      if (permitted != null) {
        return new ReplicationRoundReader.Part(part.epochDay(), permitted);
      }
    }
  }

  @Override
  public void close() {
    ReplicationRoundReader from = rows;
    if (closed || from == null) {
      return;
    }
    closed = true;
    Future<?> running = reading;
    if (running == null) {
      from.close();
    } else {
      running.onComplete(done -> from.close());
    }
  }
}
