package org.mesohub.weather.check;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.mesohub.observation.StationKey;

/** A read of the checks has failed. Repeating it shows which stations to leave out. */
public final class FailedRead extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final transient Set<StationKey> stations;
  private final transient Consumer<Set<StationKey>> read;
  private final RuntimeException failure;

  private FailedRead(
      Set<StationKey> stations, Consumer<Set<StationKey>> read, RuntimeException failure) {
    super(failure);
    this.stations = stations;
    this.read = read;
    this.failure = failure;
  }

  /** Runs a read, and throws this class if it fails. */
  static <T> void guard(
      Set<StationKey> stations,
      Consumer<T> results,
      BiConsumer<Set<StationKey>, Consumer<T>> read) {
    try {
      read.accept(stations, results);
    } catch (RuntimeException e) {
      throw new FailedRead(stations, some -> read.accept(some, discarded -> {}), e);
    }
  }

  /**
   * The stations whose rows cannot be read. Throws the cause if there are none.
   *
   * @param search returns those of some stations for which a read fails
   */
  public <F> Map<StationKey, F> culprits(
      BiFunction<Set<StationKey>, Consumer<List<StationKey>>, Map<StationKey, F>> search) {
    Map<StationKey, F> found = search.apply(stations, some -> read.accept(Set.copyOf(some)));
    if (found.isEmpty()) {
      throw failure;
    }
    return found;
  }

  public RuntimeException failure() {
    return failure;
  }
}
