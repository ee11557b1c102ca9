package org.mesohub.format.table.layout.providers;

import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.FormatException;
import org.mesohub.format.Question;
import org.mesohub.format.ReadOption;
import org.mesohub.format.read.BatchFiller;
import org.mesohub.format.table.FieldReader;
import org.mesohub.format.table.Fields;
import org.mesohub.format.table.KeyField;
import org.mesohub.format.table.Table;
import org.mesohub.format.table.TableContext;
import org.mesohub.format.table.TableLayout;
import org.mesohub.format.table.TablePlan;
import org.mesohub.format.table.TableRow;
import org.mesohub.format.table.TableSample;
import org.mesohub.format.table.TableSection;
import org.mesohub.format.table.TimeField;
import org.mesohub.format.table.heading.KeyHeadings;
import org.mesohub.format.table.layout.columns.ColumnGuess;
import org.mesohub.format.table.layout.columns.ColumnReport;
import org.mesohub.observation.Column;
import org.mesohub.observation.Named;
import org.mesohub.observation.PlainNames;
import org.mesohub.observation.TimeExpression;
import org.mesohub.observation.VariableDictionary;

/**
 * ASOS downloads of the Iowa Environmental Mesonet, hourly and one-minute. The zone stands in a
 * {@code #DEBUG} line or in the heading, as in {@code valid(UTC)}.
 */
public final class IemLayout implements TableLayout {
  /** A region's zone in the heading of a one-minute download. */
  private static final Pattern ZONE_IN_HEADING = Pattern.compile("(?i)valid\\(([a-z]+/.+)\\)");

  /** The metric and mph columns, each with the column from which IEM converts it. */
  private record Converted(String original, String unit) {}

  private static final Map<String, Converted> CONVERTED =
      Map.of(
          "tmpc", new Converted("tmpf", "Cel"),
          "dwpc", new Converted("dwpf", "Cel"),
          "sped", new Converted("sknt", "[mi_i]/h"),
          "gust_mph", new Converted("gust", "[mi_i]/h"),
          "peak_wind_gust_mph", new Converted("peak_wind_gust", "[mi_i]/h"),
          "p01m", new Converted("p01i", "mm"));

  private static final Map<String, Column> ONE_MINUTE =
      Map.of(
          "gust_sknt", Column.decimal("wind_speed_of_gust", 0, "[kn_i]"),
          "gust_drct", Column.decimal("wind_gust_from_direction", 0, "deg"),
          "precip", Column.decimal(PlainNames.PRECIPITATION, 60, "[in_i]"),
          "pres1", pressure(0),
          "pres2", pressure(1),
          "pres3", pressure(2));

  private static Column pressure(int sensor) {
    return Column.decimal("surface_air_pressure", 0, "[in_i'Hg]").withSensor(sensor);
  }

  @Override
  public @Nullable Table find(TableSample sample) {
    return sample.find(
        table -> table.hasAll("station") && valid(table) >= 0 && !table.hasAll("time"));
  }

  private static int valid(Table table) {
    return table.indexWhere(i ->
        table.name(i).regionMatches(true, 0, "valid", 0, 5)
            && table.heading(i).key().equals("valid"));
  }

  @Override
  public TableSection open(Table table) {
    BatchFiller.checkColumns(table.width() - 2);
    if (new HashSet<>(table.names()).size() != table.width()) {
      throw new FormatException("the IEM heading names a column twice; name each once");
    }
    TableContext context = table.context();
    int station = table.indexOf("station");
    int valid = valid(table);
    var time = new TimeField(table, TimeField.Known.zone(zone(table, valid)), valid);
    if (time.needsZone()) {
      throw FormatException.asking(
          "this IEM download does not state its time zone (the tz parameter of the download):"
              + " pass --zone=UTC or --zone=America/Chicago; nothing was stored",
          Question.of(ReadOption.ZONE, "this IEM download does not state its time zone"));
    }
    boolean oneMinute =
        table.indexOf("station_name") >= 0 || !table.heading(valid).unit().isEmpty();
    var report = new ColumnReport(table);
    List<FieldReader> fields = new ArrayList<>();
    for (int i = 0; i < table.width(); i++) {
      if (isRedundant(table, i)) {
        report.skipped(i);
      } else if (i != station && i != valid) {
        fields.add(field(table, i, oneMinute, report));
      }
    }
    if (table.indexOf("metar") >= 0) {
      fields.add(new IemRemarks(table));
    }
    report.send();
    return new TablePlan("iem", table, time)
        .allowStrayQuotes()
        .rows(KeyField.station(context, station), fields)
        .open();
  }

  private static @Nullable ZoneId zone(Table table, int valid) {
    for (TableRow row : table.preamble()) {
      String comment = String.join(" ", row.cells());
      int arrow = comment.indexOf("->");
      if (comment.contains("Time Zone") && arrow > 0) {
        String name = comment.substring(arrow + 2).strip();
        table.context().declaredZone = TimeExpression.zone(name).orElse(null);
        if (table.context().declaredZone == null) {
          throw new FormatException("the file's time zone is '" + name + "', which is unknown");
        }
      }
    }
    Matcher named = ZONE_IN_HEADING.matcher(table.name(valid));
    ZoneId ofHeading =
        named.matches()
            ? TimeExpression.zone(named.group(1)).orElse(null)
            : KeyHeadings.zone(table.heading(valid));
    return ofHeading == null ? table.context().declaredZone : ofHeading;
  }

  private static boolean isRedundant(Table table, int index) {
    String name = table.name(index).toLowerCase(Locale.ROOT);
    Converted converted = CONVERTED.get(name);
    return name.isEmpty()
        || name.equals("station_name")
        || (converted != null && table.hasAll(converted.original));
  }

  private static FieldReader field(Table table, int index, boolean oneMinute, ColumnReport report) {
    String name = table.name(index).toLowerCase(Locale.ROOT);
    Optional<Column> own = VariableDictionary.named("iem", name).map(Named::column);
    if (own.isPresent()) {
      return Fields.of(table, index, own.get());
    }
    Converted converted = CONVERTED.get(name);
    if (converted != null) {
      Column original = VariableDictionary.named("iem", converted.original).orElseThrow().column();
      return reported(table, index, original.withUnit(converted.unit), report);
    }
    if (oneMinute && ONE_MINUTE.containsKey(name)) {
      return reported(table, index, ONE_MINUTE.get(name), report);
    }
    ColumnGuess guess = ColumnGuess.of(table.heading(index), false, false);
    if (guess.basis() != ColumnGuess.Basis.NONE && !guess.lacksUnit()) {
      return reported(table, index, guess.column(), report);
    }
    Column custom = ColumnGuess.unknown(table.heading(index)).column();
    return Fields.inferred(
        table, index, kind -> reported(table, index, ColumnGuess.ofKind(custom, kind), report));
  }

  private static FieldReader reported(Table table, int index, Column column, ColumnReport report) {
    report.column(index, column);
    return Fields.of(table, index, column);
  }
}
