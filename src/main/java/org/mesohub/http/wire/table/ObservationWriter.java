package org.mesohub.http.wire.table;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.mesohub.format.BatchWriter;
import org.mesohub.format.ByteBuilder;
import org.mesohub.format.CsvWriter;
import org.mesohub.format.FormulaGuard;
import org.mesohub.format.JsonWriter;
import org.mesohub.format.MesoWestWriter;
import org.mesohub.format.NdjsonWriter;
import org.mesohub.format.RowStyle;
import org.mesohub.format.ShefWriter;
import org.mesohub.format.Wis2boxWriter;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.observation.station.RecordHistory;
import org.mesohub.storage.scan.Channels;
import org.mesohub.storage.scan.Quality;
import org.mesohub.storage.scan.ValueMark;

/** Writes rows as {@code get} and deliveries do. */
public record ObservationWriter(OutputFormat format, RowStyle style, BatchWriter layout)
    implements BatchWriter {
  /**
   * For every format but the table. Some have their own layout for observations.
   *
   * @param stations the records from which a format adds positions, identifiers and sensors
   */
  public static ObservationWriter of(
      OutputFormat format,
      List<Column> columns,
      FormulaGuard guard,
      RowStyle style,
      Function<StationKey, RecordHistory> stations) {
    BatchWriter layout =
        switch (format) {
          case csv -> new CsvWriter(columns, guard, style, ',');
          case tsv -> new CsvWriter(columns, guard, style, '\t');
          case json -> new JsonWriter(columns, style);
          case ndjson -> new NdjsonWriter(columns, style);
          case mesowest -> new MesoWestWriter();
          case wis2box -> new Wis2boxWriter(stations);
          case shef -> new ShefWriter();
          default -> new GenericWriter(format, columns, guard, style);
        };
    return new ObservationWriter(format, style, layout);
  }

  @Override
  public void head(ByteBuilder out) {
    layout.head(out);
  }

  @Override
  public void rows(ObservationBatch batch, int from, int to, ByteBuilder out) {
    ObservationBatch rows = relabelled(batch);
    layout.rows(format == OutputFormat.mesowest ? Channels.asMesowest(rows) : rows, from, to, out);
  }

  @Override
  public void tail(ByteBuilder out) {
    layout.tail(out);
  }

  /** What the format has left out or assumed so far, as lines for the user. */
  public List<String> notes() {
    return switch (layout) {
      case Wis2boxWriter template -> template.notes();
      case ShefWriter shef -> shef.notes();
      default -> List.of();
    };
  }

  /** Makes the column "adjusted" name values by their headings, where those are not the labels. */
  private ObservationBatch relabelled(ObservationBatch rows) {
    int index = rows.indexOf(Quality.ADJUSTED).orElse(-1);
    if (index < 0) {
      return rows;
    }
    boolean isTable = format == OutputFormat.table;
    Map<String, String> names = new HashMap<>();
    for (ColumnVector cells : rows.columns()) {
      String label = VariableDictionary.label(cells.column());
      String heading = style.heading(cells.column());
      // A file keeps labels, by which a put recognizes adjusted values.
      boolean isUsable = isTable || heading.equals(label);
      names.put(label, isUsable ? heading : Headings.dictionary.of(cells.column()));
    }
    return withTexts(
        rows,
        index,
        marks -> {
          List<String> labels = List.of(marks.split(" ", -1));
          // A stored column may have the same name.
          return labels.stream().map(ValueMark::labelOf).noneMatch(names::containsKey)
              ? marks
              : labels.stream()
                  .map(entry -> {
                    String label = ValueMark.labelOf(entry);
                    return names.getOrDefault(label, label) + entry.substring(label.length());
                  })
                  .collect(Collectors.joining(isTable ? "; " : " "));
        });
  }

  /** The same rows with other texts in one column. */
  public static ObservationBatch withTexts(
      ObservationBatch rows, int index, UnaryOperator<String> change) {
    var columns = new ArrayList<>(rows.columns());
    var old = (ColumnVector.Texts) columns.get(index);
    String[] texts = Stream.of(old.dictionary()).map(change).toArray(String[]::new);
    columns.set(
        index, new ColumnVector.Texts(old.column(), rows.rows(), old.states(), old.codes(), texts));
    return rows.withColumns(columns);
  }
}
