package org.mesohub.cluster.raft;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Consumer;
import org.mesohub.storage.catalog.Catalogue;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.placement.Roster;

/** The catalogue as the log's state machine: applies entries and publishes each immutable state. */
public final class CatalogueMachine implements LogStateMachine {
  /** Size of inline chunks above which an idle snapshot waits until compaction has moved them. */
  private static final long IDLE_SNAPSHOT_INLINE_BYTES_MAX = 256 << 10;

  private volatile CatalogueState state = CatalogueState.empty("");
  private volatile Consumer<Roster> onRoster = roster -> {};

  private volatile CatalogueImage image = CatalogueImage.EMPTY;
  private volatile Observer observer = new Observer() {};

  /** Receives catalogue events on the thread that applies entries. */
  public interface Observer {
    /** The {@link #image} has changed; must not block. */
    default void advanced() {}

    /** A snapshot is being taken; must not block. */
    default void snapshotTaken() {}

    /** The leader's snapshot is about to replace committed entries that it lacks; may block. */
    default void overwritten(CatalogueImage lost) {}
  }

  /** Sets the observer, replacing the previous one. */
  public void observe(Observer next) {
    observer = next;
  }

  /** The state after the last complete Raft entry, with its position; safe from any thread. */
  public CatalogueImage image() {
    return image;
  }

  @Override
  public LogHistory history() {
    return image.history();
  }

  /** The state as of the last applied entry; safe from any thread. */
  public CatalogueState state() {
    return state;
  }

  /**
   * Sets the listener for membership changes, which is called on the thread that applies entries.
   */
  public void onRoster(Consumer<Roster> listener) {
    onRoster = listener;
  }

  private void setState(CatalogueState next) {
    Roster before = state.roster();
    state = next;
    if (!next.roster().equals(before)) {
      onRoster.accept(next.roster());
    }
  }

  @Override
  public byte[] apply(long index, long timeMicros, byte[] entry) {
    Catalogue.Transition transition = CatalogueImage.apply(state, index, timeMicros, entry);
    setState(transition.state());
    return transition.answer().toByteArray();
  }

  @Override
  public void advanced(long term, long raftIndex, long stampMicros) {
    image = new CatalogueImage(image.history().with(term, raftIndex, stampMicros), state);
    observer.advanced();
  }

  @Override
  public List<ByteBuffer> snapshot() {
    observer.snapshotTaken();
    return new CatalogueImage(image.history(), state).encode().asReadOnlyByteBufferList();
  }

  @Override
  public void restore(byte[] snapshot) {
    CatalogueImage next = CatalogueImage.decode(snapshot);
    if (next.history().conflictsWith(image.history())) {
      observer.overwritten(image);
    }
    setState(next.state());
    image = next;
  }

  @Override
  public void restored(long term, long raftIndex) {
    if (image.history().lastIndex() != raftIndex) {
      image = new CatalogueImage(LogHistory.at(term, raftIndex), state);
    }
    observer.advanced();
  }

  @Override
  public boolean isAboutToShrink() {
    return state().inline().bytes() > IDLE_SNAPSHOT_INLINE_BYTES_MAX;
  }
}
