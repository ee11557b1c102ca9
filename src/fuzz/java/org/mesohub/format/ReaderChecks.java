package org.mesohub.format;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;

/** What every reader promises for any bytes whatever. */
public final class ReaderChecks {
  /** Small, so that a few rows already cross batches and a few bytes exceed the limit. */
  static final ReaderOptions OPTIONS = new ReaderOptions(3, "default", 1 << 20);

  private ReaderChecks() {}

  /**
   * Reads the bytes whole and in pieces of some sizes: both must give the same rows and rejects, or
   * fail alike, and nothing but {@link FormatException} may come out. The read must stay within
   * {@link ReadCost}.
   */
  static void readsAlikeInPieces(byte[] input) {
    readsAlikeInPieces(input, SourceHints.NONE);
  }

  public static void readsAlikeInPieces(byte[] input, SourceHints hints) {
    List<String> whole;
    try {
      whole = told(ReadCost.read(input, OPTIONS.withHints(hints)), "end");
    } catch (FormatException e) {
      whole = failed(e);
    } catch (ReadCost.OverBudget suspected) {
      UninstrumentedCost.check(input, hints);
      whole = read(input, Math.max(1, input.length), hints);
    }
    for (int piece : new int[] {1, 7, 64}) {
      List<String> pieces = read(input, piece, hints);
      if (!whole.equals(pieces)) {
        throw new AssertionError(
            "in pieces of " + piece + ":\n" + pieces + "\nbut whole:\n" + whole);
      }
    }
  }

  private static List<String> read(byte[] input, int piece, SourceHints hints) {
    var sink = new Collected();
    String end = "end";
    FormatReader reader = FormatReaders.detect(OPTIONS.withHints(hints), sink);
    try {
      Pieces.of(input, piece).readBy(reader);
    } catch (FormatException e) {
      return failed(e);
    }
    return told(sink, end);
  }

  /** How far a reader came before it failed depends on the pieces; the failure itself does not. */
  private static List<String> failed(FormatException e) {
    if (e.getMessage().isBlank()) {
      throw new AssertionError("a failure without a message", e);
    }
    return List.of("failed");
  }

  /** The messages of a put of the 2018 contract; nothing may be thrown at all. */
  static List<String> messages(Consumer<ContractText> feed) {
    var sink = new Collected();
    var text = new ContractText(OPTIONS, sink);
    feed.accept(text);
    text.finish();
    return told(sink, "end");
  }

  private static List<String> told(Collected sink, String end) {
    sink.batches.forEach(ReaderChecks::valid);
    var told = new ArrayList<>(sink.rows());
    for (Reject reject : sink.rejects) {
      if (reject.text().length > Reject.TEXT_BYTES_MAX || reject.reason().isBlank()) {
        throw new AssertionError("reject of line " + reject.line() + ": " + reject.reason());
      }
      told.add(reject.line() + " " + reject.reason() + " " + reject.string());
    }
    sink.stations.forEach(station -> {
      valid(station.key());
      told.add(station.toString());
    });
    told.add(end);
    return told;
  }

  private static void valid(ObservationBatch batch) {
    batch.stations().forEach(ReaderChecks::valid);
    for (int row = 0; row < batch.rows(); row++) {
      if (!TimeRange.ALL.contains(batch.timeMicros()[row])) {
        throw new AssertionError("time " + batch.timeMicros()[row] + " is outside of the store's");
      }
    }
    for (ColumnVector vector : batch.columns()) {
      for (int row = 0; row < batch.rows(); row++) {
        boolean endless =
            vector instanceof ColumnVector.Floats floats
                && vector.states()[row] >= 0
                && !Float.isFinite(floats.values()[row]);
        if (endless) {
          throw new AssertionError("a cell is no finite number: " + Collected.cell(vector, row));
        }
      }
    }
  }

  private static void valid(StationKey key) {
    if (bytes(key.network()) > StationKey.ID_BYTES_MAX
        || bytes(key.station()) > StationKey.ID_BYTES_MAX
        || key.station().isEmpty()) {
      throw new AssertionError("station key " + key + " breaks the limits of ids");
    }
  }

  private static int bytes(String id) {
    return id.getBytes(java.nio.charset.StandardCharsets.UTF_8).length;
  }
}
