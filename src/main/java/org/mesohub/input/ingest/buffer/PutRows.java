package org.mesohub.input.ingest.buffer;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.mesohub.api.PutExtent;
import org.mesohub.api.PutOutcome;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.Day;
import org.mesohub.observation.NetworkAliases;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.TimeRange;
import org.mesohub.storage.scan.FoundRows;
import org.mesohub.storage.scan.Selection;
import org.mesohub.storage.segment.ChunkSummary;
import org.mesohub.storage.segment.EncodedChunk;
import org.mesohub.storage.segment.Origin;
import org.mesohub.storage.segment.Sorter;
import org.mesohub.storage.segment.VersionBatch;
import org.mesohub.storage.segment.VersionCursor;
import org.mesohub.storage.segment.Withdrawals;

/** The rows of a finished put, ready to be read in key order as often as needed. */
public sealed interface PutRows extends AutoCloseable {
  int EXTENT_STATIONS_MAX = 500;

  default long rows() {
    return inMemory().rows();
  }

  /** The stored cells that the rows withdraw without mentioning them. */
  default Withdrawals withdrawals() {
    return Withdrawals.NONE;
  }

  default Set<String> networks() {
    return inMemory().stations().stream().map(StationKey::network).collect(Collectors.toSet());
  }

  default Set<Column> columns() {
    return inMemory().columns().stream().map(ColumnVector::column).collect(Collectors.toSet());
  }

  /** The stations, times and columns of the rows, which lie within the given days. */
  default PutExtent extent(PutOutcome.Span days) {
    boolean isLarge = this instanceof Spilled || inMemory().stations().size() > EXTENT_STATIONS_MAX;
    long from =
        this instanceof Spilled
            ? days.first().epochDay() * Day.MICROS
            : Arrays.stream(inMemory().timeMicros(), 0, inMemory().rows()).min().orElseThrow();
    List<StationSelector> stations =
        isLarge
            ? List.of()
            : IntStream.range(0, inMemory().rows())
                .mapToObj(inMemory()::stationAt)
                .distinct()
                .map(id -> new StationSelector(id.network(), id.station()))
                .toList();
    var range = new TimeRange(from, (days.last().epochDay() + 1L) * Day.MICROS);
    return new PutExtent(new Selection(range, stations, networks(), null, List.of()), columns());
  }

  /** Returns the rows as one batch; must not be called for spilled rows. */
  default ObservationBatch inMemory() {
    if (this instanceof Few few) {
      return few.batch;
    }
    return this instanceof Sorted sorted ? sorted.batch.rows() : ((Stamped) this).batch.rows();
  }

  /** These rows, which must be in memory and not stamped, with other names of their networks. */
  default PutRows renamed(Map<String, String> names, Origin origin) {
    ObservationBatch rows = NetworkAliases.resolve(inMemory(), names);
    return this instanceof Few
        ? new Few(Sorter.concat(List.of(rows)), withdrawals())
        : new Sorted(Sorter.sort(rows, origin).batch(), withdrawals());
  }

  /** Deletes the spill file if these rows own one; idempotent. */
  @Override
  default void close() {}

  /** A few rows in input order, to be sorted together with those of other puts. */
  record Few(ObservationBatch batch, Withdrawals withdrawals) implements PutRows {}

  /**
   * Rows sorted in memory.
   *
   * @param found the read set of their last diff against the store
   */
  record Sorted(VersionBatch batch, FoundRows found, Withdrawals withdrawals) implements PutRows {

    public Sorted(VersionBatch batch, Withdrawals withdrawals) {
      this(batch, new FoundRows(), withdrawals);
    }
  }

  /**
   * Rows with their origins, in key order.
   *
   * @param wereAside whether a put had set them aside. Otherwise they are of other clusters, and
   *     several may have one key.
   */
  record Stamped(VersionBatch batch, boolean wereAside) implements PutRows {
    public Stamped(VersionBatch batch) {
      this(batch, false);
    }
  }

  /**
   * Rows spilled to disk.
   *
   * @param origin the origin encoded in spilled chunks
   * @param borrowed whether another instance owns the file, so that closing does not delete it
   */
  record Spilled(
      Spill spill,
      Origin origin,
      long rows,
      Set<String> networks,
      Set<Column> columns,
      Withdrawals withdrawals,
      boolean borrowed)
      implements PutRows {
    @Override
    public void close() {
      if (!borrowed) {
        spill.delete();
      }
    }
  }

  /**
   * Returns a view of these rows whose {@link #close} does nothing; the caller retains ownership.
   */
  default PutRows borrow() {
    return this instanceof Spilled spilled
        ? new Spilled(
            spilled.spill,
            spilled.origin,
            spilled.rows,
            spilled.networks,
            spilled.columns,
            spilled.withdrawals,
            true)
        : this;
  }

  /**
   * The rows as windows of sorted rows; keys ascend from window to window, and no key is in two of
   * them. Not supported for stamped rows.
   *
   * @param origin origin of all rows
   */
  default VersionCursor windows(Origin origin) {
    if (this instanceof Spilled spilled) {
      return new RebatchingCursor(spilled.spill.open(origin), origin);
    }
    if (this instanceof Stamped) {
      throw new IllegalStateException("stamped rows have origins of their own");
    }
    VersionBatch only =
        this instanceof Few few ? Sorter.sort(few.batch, origin).batch() : ((Sorted) this).batch;
    return new ArrayDeque<>(List.of(only))::poll;
  }

  /**
   * Returns the {@linkplain #windows(Origin) sorted windows} without the leading chunks that can be
   * stored as they were spilled. These go to a sink first. They are full, and no other row of the
   * put has one of their keys.
   *
   * @param reusable whether a chunk needs neither a comparison nor another origin
   */
  default VersionCursor windows(
      Origin origin, Predicate<ChunkSummary> reusable, Consumer<EncodedChunk> sink) {
    return this instanceof Spilled spilled
            && spilled.spill instanceof SpillRun run
            && spilled.origin.equals(origin)
            && spilled.withdrawals.equals(Withdrawals.NONE)
        ? new RebatchingCursor(run.openAfter(reusable, sink), origin)
        : windows(origin);
  }
}
