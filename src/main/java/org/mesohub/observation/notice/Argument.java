package org.mesohub.observation.notice;

import java.util.Collection;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.mesohub.observation.DisplayUnits;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.Timestamps;
import org.mesohub.observation.Units;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.observation.Wording;

/**
 * A typed value in a {@link Notice}. A reader that knows the type can show it in its own units,
 * zone, labels and names of networks; any other uses its {@link #text}.
 */
public sealed interface Argument {
  /** The value as a sentence of the command line has it. */
  String text();

  /** Returns a copy with other names for its networks. */
  default Argument mapNetworks(UnaryOperator<String> names) {
    return this;
  }

  /** With its quantities in some units. */
  default Argument inUnits(DisplayUnits units) {
    return this;
  }

  /**
   * Converts a notice, a station key, a whole number or a collection; anything else becomes its
   * text.
   */
  static Argument of(Object value) {
    if (value instanceof Argument argument) {
      return argument;
    }
    if (value instanceof Notice notice) {
      return new Nested(notice);
    }
    if (value instanceof StationKey key) {
      return new Station(key);
    }
    if (value instanceof Integer || value instanceof Long) {
      return new Count(((Number) value).longValue());
    }
    if (value instanceof Collection<?> items) {
      return new Many(items.stream().map(Argument::of).toList());
    }
    return new Text(value.toString());
  }

  /** Text that is shown as it is, such as a name that the user has typed. */
  record Text(String text) implements Argument {}

  /** A whole number without a unit. */
  record Count(long value) implements Argument {
    @Override
    public String text() {
      return Long.toString(value);
    }
  }

  record Station(StationKey key) implements Argument {
    @Override
    public String text() {
      return key.toString();
    }

    @Override
    public Argument mapNetworks(UnaryOperator<String> names) {
      return new Station(new StationKey(names.apply(key.network()), key.station()));
    }
  }

  record Network(String text) implements Argument {
    @Override
    public Argument mapNetworks(UnaryOperator<String> names) {
      return new Network(names.apply(text));
    }
  }

  /** A dictionary id, or the label of a column, such as {@code air_temperature[Cel]#1}. */
  record Variable(String text) implements Argument {}

  /** A UCUM code. */
  record Unit(String text) implements Argument {}

  /**
   * A measured value.
   *
   * @param unit a UCUM code
   * @param variable the dictionary id, which decides the unit that a reader prefers
   * @param isDifference whether it converts without the offset of a temperature scale
   */
  record Quantity(double value, String unit, String variable, boolean isDifference, String text)
      implements Argument {
    @Override
    public Argument inUnits(DisplayUnits units) {
      String shown =
          VariableDictionary.variable(variable).map(one -> Wording.unit(one, units)).orElse(unit);
      if (shown.equals(unit) || !Units.convertible(unit, shown)) {
        return this;
      }
      Units.Conversion conversion = Units.conversion(unit, shown);
      double converted = conversion.apply(value) - (isDifference ? conversion.apply(0) : 0);
      return new Quantity(
          converted, shown, variable, isDifference, Wording.rounded(converted, shown));
    }
  }

  /** An instant, in microseconds since 1970. */
  record Time(long micros, String text) implements Argument {
    public Time(long micros) {
      this(micros, Timestamps.format(micros));
    }
  }

  /** Another notice, such as a refusal to which the name of its file is added. */
  record Nested(Notice notice) implements Argument {
    @Override
    public String text() {
      return notice.text();
    }

    @Override
    public Argument mapNetworks(UnaryOperator<String> names) {
      return new Nested(notice.mapNetworks(names));
    }

    @Override
    public Argument inUnits(DisplayUnits units) {
      return new Nested(notice.inUnits(units));
    }
  }

  /**
   * Something that commands name by an id or a syntax, such as an edit.
   *
   * @param notice says the same for people
   */
  record Reworded(String text, Notice notice) implements Argument {}

  /** A list, which is written with commas. */
  record Many(List<Argument> items) implements Argument {
    @Override
    public String text() {
      return items.stream().map(Argument::text).collect(Collectors.joining(", "));
    }

    @Override
    public Argument mapNetworks(UnaryOperator<String> names) {
      return new Many(items.stream().map(item -> item.mapNetworks(names)).toList());
    }

    @Override
    public Argument inUnits(DisplayUnits units) {
      return new Many(items.stream().map(item -> item.inUnits(units)).toList());
    }
  }
}
