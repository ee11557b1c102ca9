package org.mesohub.http.wire.table;

import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnLabels;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.observation.Wording;

/** The ways to name a column, as on the command line. */
public enum Headings {
  /** {@code RELH} for a column of MesoWest, else as {@link #dictionary}. */
  mesowest,
  /** {@code relative_humidity[%]}. */
  dictionary,
  /** {@code relative humidity (%)}, {@code soil temperature, 1 h, at -0.05 m, sensor 2 (°C)}. */
  readable;

  /** The style of a format, unless another is chosen. */
  public static Headings usualIn(OutputFormat format) {
    return switch (format) {
      case table -> readable;
      case xlsx -> dictionary;
      default -> mesowest;
    };
  }

  public String of(Column column) {
    return switch (this) {
      case mesowest -> VariableDictionary.label(column);
      case dictionary ->
          VariableDictionary.mesowest().contains(column)
              ? ColumnLabels.write(column)
              : VariableDictionary.label(column);
      case readable -> Wording.heading(column);
    };
  }
}
