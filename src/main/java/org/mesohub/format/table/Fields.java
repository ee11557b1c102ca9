package org.mesohub.format.table;

import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.FormatException;
import org.mesohub.format.table.heading.UnitNames;
import org.mesohub.format.text.FieldText;
import org.mesohub.observation.Column;
import org.mesohub.observation.ValueKind;

/** Makes the usual fields. */
public final class Fields {
  private Fields() {}

  /** Numbers or text, as the column's kind says. */
  public static FieldReader of(Table table, int index, Column column) {
    return column.kind() == ValueKind.TEXT
        ? TextField.of(table, index, column)
        : NumberField.of(table, index, column);
  }

  /** The same value in every row. It does not count as a value of a row that has no other. */
  public static FieldReader constant(
      TableContext context, String name, Column column, String value) {
    FieldReader field;
    if (column.kind() == ValueKind.TEXT) {
      var texts = new TextField(context, name, -1, column);
      field = (row, out) -> texts.write(value, out);
    } else {
      // A constant has either decimal mark, whatever the table has.
      var syntax = new NumberSyntax(null);
      int state = syntax.parse(value.strip().replace(',', '.'), null);
      if (state < 0) {
        throw new FormatException(
            "the constant %s of %s is not a number; correct it"
                .formatted(FieldText.quote(value), name));
      }
      var numbers = new NumberField(context, name, -1, column).missing(List.of());
      field = (row, out) -> numbers.store(syntax.unscaled, state, out);
    }
    return (row, out) -> {
      int values = out.values;
      field.read(row, out);
      out.values = values;
    };
  }

  /**
   * A column whose kind only its cells show: those of the sample, or else its first value.
   *
   * @param ofKind makes the field once the kind is known
   */
  public static FieldReader inferred(
      Table table, int index, Function<ValueKind, FieldReader> ofKind) {
    List<String> sample = table.values(index);
    boolean isMeasured =
        UnitNames.code(table.heading(index).unit()).isPresent()
            && sample.stream().anyMatch(CellKinds::isNumber);
    return switch (CellKinds.content(sample)) {
      case NUMBERS -> ofKind.apply(ValueKind.DECIMAL);
      case TEXT -> ofKind.apply(isMeasured ? ValueKind.DECIMAL : ValueKind.TEXT);
      case UNKNOWN -> new Deferred(index, ofKind);
    };
  }

  private static final class Deferred implements FieldReader {
    private final int index;
    private final Function<ValueKind, FieldReader> ofKind;
    private @Nullable FieldReader field;

    Deferred(int index, Function<ValueKind, FieldReader> ofKind) {
      this.index = index;
      this.ofKind = ofKind;
    }

    @Override
    public void read(TableRow row, CellWriter out) {
      if (field == null && !row.fields().isEmpty(index)) {
        field =
            switch (CellKinds.content(List.of(row.cell(index)))) {
              case NUMBERS -> ofKind.apply(ValueKind.DECIMAL);
              case TEXT -> ofKind.apply(ValueKind.TEXT);
              case UNKNOWN -> null;
            };
      }
      if (field != null) {
        field.read(row, out);
      }
    }

    @Override
    public void finish() {
      if (field != null) {
        field.finish();
      }
    }
  }
}
