package org.mesohub.federation.sync;

import com.google.protobuf.ByteString;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.routing.PassCursor;
import org.mesohub.api.routing.PassCursor.ChoiceId;
import org.mesohub.federation.LocalCommits;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.catalog.Registers;

/**
 * Stores a replication cursor ({@code PassCursor}) in a replicated key-value entry. The checkpoint
 * may lag behind what was replicated, but is never ahead of it. Used by one thread at a time,
 * except for {@link #reached}.
 */
final class ReplicationCheckpoint {
  /** Minimum interval between writes of the cursor, unless the caller forces one. */
  private static final long PERSIST_INTERVAL_NANOS = 1_000_000_000L;

  private final LocalCommits commits;
  private final String register;
  private final ChoiceId choice;
  private long version = -1;
  private long persistedNanos;
  private boolean dirty;
  private volatile PassCursor current;

  /**
   * @param register the name of the register that stores the cursor
   * @param choice identifies the replication filter
   */
  ReplicationCheckpoint(LocalCommits commits, String register, ChoiceId choice) {
    this.commits = commits;
    this.register = register;
    this.choice = choice;
    this.current = PassCursor.start(choice);
  }

  private static long versionOf(Registers.@Nullable Value value) {
    return value == null ? 0 : value.version();
  }

  /**
   * The commit up to which the receiver has all rows. Callable from any thread.
   *
   * @param lastCommit the source's latest commit; Long.MAX_VALUE if unknown
   * @param leads whether this node runs replication, so that its unpersisted progress counts
   */
  long reached(CatalogueState state, long lastCommit, boolean leads) {
    long durable = persisted(state, lastCommit).commit();
    long inMemory = current.commit();
    return leads && inMemory <= lastCommit ? Math.max(durable, inMemory) : durable;
  }

  private PassCursor persisted(CatalogueState state, long lastCommit) {
    Registers.Value value = state.registers().get(register);
    return PassCursor.read(value == null ? null : value.bytes().toByteArray(), choice, lastCommit);
  }

  /** The cursor to resume from: the one in memory, unless another node has since stored one. */
  PassCursor current(CatalogueState state, long lastCommit) {
    long storedVersion = versionOf(state.registers().get(register));
    if (storedVersion != version || current.round() > lastCommit) {
      version = storedVersion;
      current = persisted(state, lastCommit);
    }
    return current;
  }

  /** Sets the cursor, and persists it if the interval has elapsed. */
  void advance(PassCursor to) {
    advance(to, isDue());
  }

  private boolean isDue() {
    return System.nanoTime() - persistedNanos > PERSIST_INTERVAL_NANOS;
  }

  void advanceInMemory(PassCursor to) {
    advance(to, false);
  }

  void flushIfDue() {
    if (dirty && isDue()) {
      advance(current, true);
    }
  }

  /**
   * @param persist whether to commit the cursor to the register now, which blocks
   */
  void advance(PassCursor to, boolean persist) {
    current = to;
    dirty = !persist;
    if (!persist) {
      return;
    }
    ByteString bytes = ByteString.copyFrom(to.toBytes());
    if (!commits.set(register, version, bytes)) {
      version = -1; // another node has written the register: reload its cursor
      current = PassCursor.start(choice);
      return;
    }
    persistedNanos = System.nanoTime();
    Registers.Value value = commits.now().registers().get(register);
    version = value != null && value.bytes().equals(bytes) ? value.version() : -1;
  }
}
