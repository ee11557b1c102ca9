package org.mesohub.federation.sync;

import io.vertx.core.Future;
import io.vertx.core.WorkerExecutor;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.FederationApi.Given;
import org.mesohub.api.FederationApi.GivenPart;
import org.mesohub.api.routing.Choice;
import org.mesohub.api.routing.DaysPart;
import org.mesohub.api.routing.PassCursor;
import org.mesohub.federation.LocalCommits;
import org.mesohub.observation.station.Edit;
import org.mesohub.storage.scan.AnswerBatch;
import org.mesohub.storage.scan.DisclosedVersions;

/** Serves the rows that another cluster pulls, reading them on workers on demand. */
public final class ReplicationSource implements Given {
  /** Maximum time spent skipping empty days, well below the timeout of the pulling cluster. */
  private static final long IDLE_NANOS_MAX = 10_000_000_000L;

  /**
   * What a puller gets of the rows, and how it learns of rules and renames.
   *
   * @param gaps the days that edits affect, for a puller that cannot store edits
   * @param withheld filters the rows for such a puller; null if it stores edits
   */
  public record Curation(
      List<Edit> edits,
      List<DaysPart> gaps,
      @Nullable WithheldRows withheld,
      DisclosedVersions disclosed,
      Supplier<Set<String>> presentOnly) {}

  private final Curation curation;
  private final boolean withholds;
  private boolean dayHasRows;
  private final WorkerExecutor workers;
  private final long round;
  private final @Nullable ReplicationRoundReader rows;
  private @Nullable Future<?> reading;
  private boolean closed;

  /**
   * @param cluster the name of this cluster
   * @param to the name of the pulling cluster
   * @param cursor the cursor of the pulling cluster
   * @param lastCommit the latest commit of this cluster
   */
  public ReplicationSource(
      LocalCommits commits,
      WorkerExecutor workers,
      String cluster,
      String to,
      Choice choice,
      PassCursor cursor,
      long lastCommit,
      SentAheadTracker sentAhead,
      Curation curation) {
    this.curation = curation;
    this.workers = workers;
    this.withholds = !choice.closed().isEmpty();
    boolean lost = cursor.round() > lastCommit; // the lower round makes the puller restart
    PassCursor active = lost || !cursor.isBetweenRounds() ? cursor : cursor.begin(lastCommit);
    this.round = lost ? lastCommit : active.round();
    this.rows =
        lost
            ? null
            : new ReplicationRoundReader(
                commits, choice, curation.disclosed, cluster, to, active, sentAhead);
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
  public Set<String> presentOnly() {
    return curation.presentOnly.get();
  }

  @Override
  public long round() {
    return round;
  }

  @Override
  public <T> Future<@Nullable T> next(Function<GivenPart, T> encode) {
    ReplicationRoundReader reader = rows;
    if (reader == null || closed) {
      return Future.succeededFuture(null);
    }
    Future<@Nullable T> next =
        workers.executeBlocking(
            () -> {
              GivenPart part = nextVisible(reader);
              return part == null ? null : encode.apply(part);
            },
            false);
    reading = next;
    return next;
  }

  /** Skips the ends of days without rows, which would reveal changes of withheld networks. */
  private @Nullable GivenPart nextVisible(ReplicationRoundReader reader) {
    long begunNanos = System.nanoTime();
    GivenPart part = nextPermitted(reader);
    while (withholds
        && !dayHasRows
        && part != null
        && part.rows() == null
        && System.nanoTime() - begunNanos < IDLE_NANOS_MAX) {
      part = nextPermitted(reader);
    }
    dayHasRows = part != null && part.rows() != null;
    return part;
  }

  private @Nullable GivenPart nextPermitted(ReplicationRoundReader reader) {
    WithheldRows withheld = curation.withheld;
    while (true) {
      GivenPart part = reader.next();
      AnswerBatch all = part == null ? null : part.rows();
      if (withheld == null || part == null || all == null) {
        return part;
      }
      AnswerBatch permitted = withheld.remove(all);
      if (permitted != null) {
        return new GivenPart(part.epochDay(), permitted);
      }
    }
  }

  @Override
  public void close() {
    ReplicationRoundReader reader = rows;
    if (closed || reader == null) {
      return;
    }
    closed = true;
    Future<?> running = reading;
    if (running == null) {
      reader.close();
    } else {
      running.onComplete(done -> reader.close());
    }
  }
}
