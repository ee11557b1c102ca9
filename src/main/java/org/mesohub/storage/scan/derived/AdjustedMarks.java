package org.mesohub.storage.scan.derived;

import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnBuilder;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.PlainNames;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.storage.scan.Channels;
import org.mesohub.storage.scan.Quality;
import org.mesohub.storage.scan.ValueMark;
import org.mesohub.storage.scan.derived.Air.Input;

/**
 * Adds to {@link Quality#ADJUSTED} the derived variables whose values depend on an adjusted or
 * estimated one. Immutable.
 */
final class AdjustedMarks {
  private static final String ESTIMATE = ":" + ValueMark.ESTIMATED;

  /** A column of the header that may supply a target, with its label. */
  private record Source(int position, String label) {}

  private record Target(Channels channels, int index, List<Source> sources) {
    static Target of(List<Column> header, Channels channels, int index, Column column) {
      List<Column> quantity = Channels.quantities(List.of(column));
      return new Target(
          channels,
          index,
          IntStream.range(0, header.size())
              .filter(i -> Channels.quantities(List.of(plain(header.get(i)))).equals(quantity))
              .mapToObj(i -> new Source(i, VariableDictionary.label(header.get(i))))
              .toList());
    }

    boolean isMarked(String padded, String suffix, ObservationBatch batch, int row) {
      for (Source source : sources) {
        if (padded.contains(" " + source.label + suffix + " ")
            && (!channels.isMixed(index)
                || channels.source(index, batch, row) == source.position)) {
          return true;
        }
      }
      return false;
    }
  }

  /** Of {@link Quality#ADJUSTED} in the header. */
  final int position;

  private final List<Input> inputs;
  private final List<Target> given;
  private final List<Derived> derived;
  private final List<Target> observed;
  private final List<String> labels;

  /**
   * @param targets the columns of the derived variables
   */
  AdjustedMarks(
      List<Column> header,
      List<Input> inputs,
      Channels inputCells,
      List<Derived> derived,
      List<Column> targets,
      Channels observedCells) {
    this.position = header.indexOf(Quality.ADJUSTED);
    this.inputs = inputs;
    this.given = targets(header, inputCells, inputs.stream().map(Input::column).toList());
    this.derived = derived;
    this.observed = targets(header, observedCells, targets);
    this.labels = targets.stream().map(VariableDictionary::label).toList();
  }

  private static List<Target> targets(List<Column> header, Channels channels, List<Column> all) {
    return IntStream.range(0, all.size())
        .mapToObj(i -> Target.of(header, channels, i, all.get(i)))
        .toList();
  }

  private static Column plain(Column column) {
    return Objects.requireNonNullElse(PlainNames.plain(column), column);
  }

  /**
   * Writes the cell of a row. A derived value depends on the marked inputs if it changes without
   * them, and is estimated if any of those is.
   *
   * @param air the row's inputs; the marked ones are cleared
   * @param filled a bit for each variable that was derived in the row
   */
  void write(ObservationBatch batch, int row, Air air, int filled, ColumnBuilder out) {
    var cells = (ColumnVector.Texts) batch.columns().get(position);
    if (!cells.isPresent(row)) {
      return;
    }
    String cell = cells.dictionary()[cells.codes()[row]];
    String padded = " " + cell + " ";
    var values = new double[derived.size()];
    for (int i = 0; i < values.length; i++) {
      values[i] = (filled >> i & 1) == 0 ? Double.NaN : air.derive(derived.get(i));
    }
    var text = new StringBuilder(cell);
    var isMarked = new boolean[values.length];
    for (String suffix : cell.contains(ESTIMATE) ? List.of(ESTIMATE, "") : List.of("")) {
      for (int i = 0; i < inputs.size(); i++) {
        if (given.get(i).isMarked(padded, suffix, batch, row)) {
          air.set(inputs.get(i), Double.NaN);
        }
      }
      for (int i = 0; i < values.length; i++) {
        boolean depends =
            Double.isNaN(values[i])
                ? observed.get(i).isMarked(padded, suffix, batch, row)
                : Double.compare(values[i], air.derive(derived.get(i))) != 0;
        if (depends && !isMarked[i] && !padded.contains(" " + labels.get(i) + suffix + " ")) {
          text.append(' ').append(labels.get(i)).append(suffix);
        }
        isMarked[i] |= depends;
      }
    }
    out.text(row, text.toString());
  }
}
