package org.mesohub.format.table.layout.columns;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.mesohub.Internal;
import org.mesohub.Resources;
import org.mesohub.format.RowSink;
import org.mesohub.format.table.CellWriter;
import org.mesohub.format.table.FieldReader;
import org.mesohub.format.table.Table;
import org.mesohub.format.table.TableRow;
import org.mesohub.format.table.heading.HeadingVocabulary;
import org.mesohub.format.table.heading.SenderNames;
import org.mesohub.observation.Column;
import org.mesohub.observation.IntervalExtremes;
import org.mesohub.observation.PlainNames;
import org.mesohub.observation.Units;
import org.mesohub.observation.notice.Argument;
import org.mesohub.observation.notice.PutCode;

/** The columns of weewx's names, for its messages and its archive alike. */
@Internal
public final class WeewxColumns {
  private static final List<String> SYSTEMS = List.of("1", "16", "17");
  private static final double SCALE_TOLERANCE = 0.01;

  /** Names with a suffix that the archive stores without a unit. */
  private static final Pattern UNITLESS =
      Pattern.compile("(leafWet[0-9]|lightning_[a-z]+_count|luminosity)_(?:count|lux)");

  private record UnitGroup(Pattern names, List<String> units, List<String> suffixes) {}

  private static final List<UnitGroup> GROUPS =
      Resources.lines(WeewxColumns.class, "weewx-units.tsv")
          .map(line -> List.of(line.split("\t", -1)))
          .map(cells ->
              new UnitGroup(
                  Pattern.compile(cells.get(3)),
                  cells.subList(0, 3),
                  List.of(cells.get(4).split(" ", -1))))
          .toList();

  private WeewxColumns() {}

  /** Whether a table is weewx's archive. Its names are known only in their original case. */
  public static boolean isArchive(Table table) {
    return table.names().contains("usUnits") && table.hasAll("dateTime", "interval");
  }

  /** The position of a unit system among US, METRIC and METRICWX; -1 if it is unknown. */
  public static int system(String usUnits) {
    return SYSTEMS.indexOf(usUnits.replaceFirst("\\.0*$", ""));
  }

  /** The column of a name, possibly with an unknown unit; null for an unknown name. */
  public static @Nullable Column column(String name, int system) {
    Column named = SenderNames.column(SenderNames.WEEWX, name).orElse(null);
    if (system < 0 || (named != null && !named.unit().equals(HeadingVocabulary.UNKNOWN_UNIT))) {
      return named;
    }
    for (UnitGroup group : GROUPS) {
      if (group.names.matcher(name).matches()) {
        Column column = named == null ? ColumnGuess.own(name) : named;
        return column.withUnit(group.units.get(system));
      }
    }
    return named == null ? suffixed(name) : named;
  }

  /** The archive's column for one of weewx's own names with a unit suffix; null for others. */
  private static @Nullable Column suffixed(String name) {
    for (UnitGroup group : GROUPS) {
      for (int end = name.indexOf('_'); end > 0; end = name.indexOf('_', end + 1)) {
        int system = group.suffixes.indexOf(name.substring(end + 1));
        if (system >= 0 && group.names.matcher(name.substring(0, end)).matches()) {
          return column(name.substring(0, end), system);
        }
      }
    }
    Matcher unitless = UNITLESS.matcher(name);
    return unitless.matches() ? ColumnGuess.own(unitless.group(1)) : null;
  }

  /** An answer serves all stations of a network, so it takes the unit of each record. */
  public static Column answered(Column target, @Nullable Column known) {
    return known != null && hasOtherUnit(target, known) ? target.withUnit(known.unit()) : target;
  }

  /** Warns if a mapping contradicts the record's unit, unless its scale converts between them. */
  public static void checkUnit(
      String name,
      Column target,
      @Nullable BigDecimal scale,
      @Nullable Column known,
      RowSink sink) {
    if (known == null || !hasOtherUnit(target, known)) {
      return;
    }
    double factor = Units.convert(1, known.unit(), target.unit());
    if (scale == null || Math.abs(scale.doubleValue() / factor - 1) > SCALE_TOLERANCE) {
      sink.warn(
          PutCode.WEEWX_UNIT_DIFFERS.of(
              name, new Argument.Unit(known.unit()), new Argument.Unit(target.unit())));
    }
  }

  private static boolean hasOtherUnit(Column target, Column known) {
    return !target.unit().isEmpty()
        && Units.convertible(known.unit(), target.unit())
        && !Units.conversion(known.unit(), target.unit()).isIdentity();
  }

  /** A mapped field of the archive that checks its unit whenever usUnits changes. */
  public static FieldReader checked(
      Table table, int index, Column target, @Nullable BigDecimal scale, FieldReader field) {
    int unitsIndex = table.indexOf("usUnits");
    String name = table.name(index);
    return new FieldReader() {
      private byte[] units = {};

      @Override
      public void read(TableRow row, CellWriter out) {
        if (unitsIndex < row.count() && !row.fields().is(unitsIndex, units)) {
          units = row.fields().string(unitsIndex).getBytes(StandardCharsets.UTF_8);
          checkUnit(
              name,
              target,
              scale,
              column(name, system(row.cell(unitsIndex))),
              table.context().sink());
        }
        field.read(row, out);
      }

      @Override
      public void finish() {
        field.finish();
      }
    };
  }

  /** Gives rain and extremes the interval of their archive record. A loop packet has none. */
  public static Column over(Column column, String minutes) {
    return (column.variable().equals(PlainNames.PRECIPITATION)
                || IntervalExtremes.includes(column.variable()))
            && minutes.matches("[0-9]{1,4}(\\.[0-9]{1,17})?")
        ? column.withInterval((int) Math.round(Double.parseDouble(minutes) * 60))
        : column;
  }
}
