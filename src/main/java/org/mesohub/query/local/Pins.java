package org.mesohub.query.local;

import java.util.Comparator;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.mesohub.storage.catalog.CatalogueState;

/**
 * Who still reads which references to chunks. A reader pins the state it took before it asks for
 * chunks; collection condemns nothing that a pinned state may refer to. Thread-safe.
 */
public final class Pins {
  private record Entry(long epoch, long sequence, long sinceNanos) {}

  private final ConcurrentSkipListSet<Entry> open =
      new ConcurrentSkipListSet<>(
          Comparator.comparingLong(Entry::epoch).thenComparingLong(Entry::sequence));
  private final AtomicLong sequence = new AtomicLong();
  private final LongSupplier clockNanos;

  public Pins() {
    this(System::nanoTime);
  }

  Pins(LongSupplier clockNanos) {
    this.clockNanos = clockNanos;
  }

  /** Holds back collection of what a state refers to until closed. */
  public interface Pin extends AutoCloseable {
    /** Idempotent. */
    @Override
    void close();
  }

  public record Pinned(CatalogueState state, Pin pin) implements AutoCloseable {
    /**
     * Makes something that is to close this in the end; closes it when that fails, whatever the
     * failure: a pin that stays holds back collection for ever.
     */
    public <T> T handTo(Function<Pinned, T> owner) {
      try {
        return owner.apply(this);
      } catch (Throwable e) {
        close();
        throw e;
      }
    }

    @Override
    public void close() {
      pin.close();
    }
  }

  /**
   * Pins the current state: what it names is not collected before the pin is closed. The pin comes
   * first, so it may be of an earlier state than the one given; that holds back more, never less.
   */
  public Pinned pin(Supplier<CatalogueState> current) {
    Pin pin = pin(current.get().runsEpoch());
    try {
      return new Pinned(current.get(), pin);
    } catch (Throwable e) {
      pin.close();
      throw e;
    }
  }

  /** One more pin on a state that is pinned, for as long as the other is not closed. */
  Pin again(CatalogueState pinned) {
    return pin(pinned.runsEpoch());
  }

  private Pin pin(long epoch) {
    var entry = new Entry(epoch, sequence.incrementAndGet(), clockNanos.getAsLong());
    open.add(entry);
    return () -> open.remove(entry);
  }

  /** Whether a reader may hold a state with references from before an epoch of them. */
  public boolean anyBefore(long runsEpoch) {
    return open.lower(new Entry(runsEpoch, 0, 0)) != null;
  }

  public long held() {
    return open.size();
  }

  /** How long the oldest pin has been held; 0 without pins. */
  public long oldestAgeNanos() {
    long now = clockNanos.getAsLong();
    return open.stream().mapToLong(pin -> now - pin.sinceNanos).reduce(0, Math::max);
  }
}
