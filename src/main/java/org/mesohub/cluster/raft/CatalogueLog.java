package org.mesohub.cluster.raft;

import com.google.protobuf.InvalidProtocolBufferException;
import io.vertx.core.Future;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.mesohub.proto.internal.v1.Applied;
import org.mesohub.proto.internal.v1.Entry;
import org.mesohub.storage.catalog.Catalogue;
import org.mesohub.storage.catalog.CatalogueState;

/**
 * The replicated catalogue: submits typed entries and provides immutable snapshots of the state.
 */
public final class CatalogueLog {
  /** Longest blocking wait for a result; the log's own deadline expires first. */
  private static final long RESULT_TIMEOUT_MS = 30_000;

  private final ReplicatedLog log;
  private final CatalogueMachine machine;

  public CatalogueLog(ReplicatedLog log, CatalogueMachine machine) {
    this.log = log;
    this.machine = machine;
  }

  /**
   * Returns this node's state, which includes every entry for which {@link #submit} has succeeded.
   */
  public CatalogueState state() {
    return machine.state();
  }

  /**
   * Returns this node's state without idempotency tokens, for long-lived readers; see {@link
   * CatalogueState#withoutTokens}.
   */
  public CatalogueState rows() {
    return machine.state().withoutTokens();
  }

  /**
   * Returns a state that includes everything acknowledged before the call, anywhere in the cluster.
   * Fails with NOT_LEADER if leadership cannot be confirmed in time.
   */
  public Future<CatalogueState> linearizable() {
    return log.barrier()
        .recover(failure ->
            Future.failedFuture(failure instanceof LogException e ? unconfirmed(e) : failure))
        .map(ignored -> machine.state());
  }

  /**
   * Maps INDETERMINATE to NOT_LEADER: a read barrier changes nothing, so only leadership is in
   * doubt.
   */
  private static LogException unconfirmed(LogException failure) {
    return failure.reason() == LogException.Reason.INDETERMINATE
        ? new LogException(
            LogException.Reason.NOT_LEADER,
            "no quorum confirmed this node's leadership (ReadIndex); nothing was stored, try"
                + " again",
            failure)
        : failure;
  }

  /** Proposes an entry. Fails with TOO_LARGE or any reason of {@link ReplicatedLog#submit}. */
  public Future<Applied> submit(Entry.Builder entry) {
    byte[] bytes = entry.setFormat(Catalogue.FORMAT).build().toByteArray();
    if (bytes.length > ReplicatedLog.ENTRY_BYTES_MAX) {
      return Future.failedFuture(tooLarge(bytes.length));
    }
    return log.submit(bytes).map(CatalogueLog::parse);
  }

  /** For a dry run: throws the TOO_LARGE with which {@link #submit} would fail. */
  public static void requireFits(Entry.Builder entry) {
    int bytes = entry.setFormat(Catalogue.FORMAT).build().getSerializedSize();
    if (bytes > ReplicatedLog.ENTRY_BYTES_MAX) {
      throw tooLarge(bytes);
    }
  }

  private static LogException tooLarge(int bytes) {
    return new LogException(
        LogException.Reason.TOO_LARGE,
        "the request touches too many days, networks or stations for one commit (an entry of "
            + bytes
            + " bytes, at most "
            + ReplicatedLog.ENTRY_BYTES_MAX
            + "); nothing was changed: split it into parts, such as a year at a time",
        null);
  }

  /**
   * Proposes an entry and blocks for its result. A timeout or interrupt fails with {@link
   * LogException.Reason#INDETERMINATE}: the entry may be applied, now or later.
   */
  public Applied propose(Entry.Builder entry) {
    return await(submit(entry));
  }

  /** Blocks for the result of {@link #linearizable}. */
  public CatalogueState confirmed() {
    try {
      return await(linearizable());
    } catch (LogException e) {
      throw unconfirmed(e);
    }
  }

  /**
   * Evaluates an entry against the {@link #confirmed} state without appending it, for entries that
   * change nothing. Blocks, and fails if leadership cannot be confirmed.
   */
  public Applied check(Entry.Builder entry) {
    CatalogueState current = confirmed();
    return Catalogue.apply(current, current.timeMicros(), entry.setFormat(Catalogue.FORMAT).build())
        .answer();
  }

  private static <T> T await(Future<T> result) {
    try {
      return result
          .toCompletionStage()
          .toCompletableFuture()
          .get(RESULT_TIMEOUT_MS, TimeUnit.MILLISECONDS);
    } catch (ExecutionException e) {
      if (e.getCause() instanceof RuntimeException failure) {
        throw failure;
      }
      throw new IllegalStateException("the log failed", e.getCause());
    } catch (TimeoutException e) {
      throw new LogException(
          LogException.Reason.INDETERMINATE,
          "the log did not respond within "
              + RESULT_TIMEOUT_MS
              + " ms; the entry may be applied, now or later: repeat with the same token",
          e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new LogException(
          LogException.Reason.INDETERMINATE,
          "the node is shutting down; the entry may be applied, now or later: repeat with the same"
              + " token",
          e);
    }
  }

  public ReplicatedLog.LogStatus status() {
    return log.status();
  }

  private static Applied parse(byte[] result) {
    try {
      return Applied.parseFrom(result);
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalStateException("the catalogue's response is damaged", e);
    }
  }
}
