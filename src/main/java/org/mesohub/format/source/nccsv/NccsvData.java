package org.mesohub.format.source.nccsv;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.FormatException;
import org.mesohub.format.ReaderOptions;
import org.mesohub.format.RowSink;
import org.mesohub.format.SourceHints;
import org.mesohub.format.binary.cf.CfColumn;
import org.mesohub.format.binary.cf.CfColumns;
import org.mesohub.format.binary.cf.CfVariable;
import org.mesohub.format.binary.cf.ValidRange;
import org.mesohub.format.records.NamedColumns;
import org.mesohub.format.table.heading.CfFlags;
import org.mesohub.format.table.heading.Heading;
import org.mesohub.format.table.heading.KeyHeadings;
import org.mesohub.format.table.mapping.ColumnMapping;
import org.mesohub.format.text.FieldText;
import org.mesohub.observation.Day;
import org.mesohub.observation.notice.PutCode;

/** The data section of an NCCSV file, as a table whose first columns are the scalar variables. */
final class NccsvData {
  private static final Set<String> STATION_ROLES = Set.of("timeseries_id", "trajectory_id");

  private final List<NccsvVariable> variables = new ArrayList<>();
  private final List<String> scalars = new ArrayList<>();
  private final int timeIndex;
  private final @Nullable NccsvTime time;
  private final List<CfFlags> flags;
  private final List<CfColumn> columns;
  private final List<String> levels;
  private final RowSink sink;
  private final NamedColumns feed;

  NccsvData(
      Map<String, NccsvVariable> described,
      List<String> heading,
      long line,
      ReaderOptions options,
      RowSink sink) {
    for (NccsvVariable variable : described.values()) {
      variable.complete();
      if (variable.isScalar() && !heading.contains(variable.name)) {
        variables.add(variable);
        scalars.add(variable.scalar());
      }
    }
    for (String name : heading) {
      NccsvVariable variable = described.get(name);
      if (variable == null) {
        throw new FormatException(
            "the NCCSV heading in line %d has %s, which the metadata does not describe; correct the name, or add its *DATA_TYPE*"
                .formatted(line, FieldText.quote(name)));
      }
      variables.add(variable);
    }
    SourceHints hints = options.hints();
    ColumnMapping mapping = ColumnMapping.parse(hints.mapping());
    boolean hasGivenFormat =
        !hints.settings().timeFormat().isEmpty() || !mapping.settings().timeFormat().isEmpty();
    int year = LocalDate.ofEpochDay(Day.epochDayOf(hints.arrivalMicros())).getYear();
    this.timeIndex = timeIndex();
    this.time =
        timeIndex < 0 ? null : new NccsvTime(variables.get(timeIndex), hasGivenFormat, year + 1);
    this.sink = sink;
    List<CfVariable> all = variables.stream().map(this::described).toList();
    List<CfColumns.Located> located = located(all);
    this.levels = located.stream().map(one -> String.join("", one.levels())).toList();
    String timeName = timeIndex < 0 ? "time" : variables.get(timeIndex).name;
    this.columns =
        CfColumns.of(located, new CfColumns.Time(timeName, List.of(), false), mapping, sink);
    this.flags = CfColumns.flags(all, columns, mapping);
    this.feed = new NamedColumns("NCCSV", sources(mapping), line, inZone(options), sink);
  }

  private CfVariable described(NccsvVariable variable) {
    boolean isKey =
        !variable.text("cf_role").isEmpty()
            || (timeIndex >= 0 && variable.equals(variables.get(timeIndex)));
    return new CfVariable(
        variable.name, variable.text("units"), !variable.isText() && !isKey, variable::list);
  }

  /** Only a scalar gives a level, because the columns are fixed before the first row. */
  private List<CfColumns.Located> located(List<CfVariable> all) {
    List<@Nullable CfVariable> verticals = CfVariable.verticals(all);
    var located = new ArrayList<CfColumns.Located>();
    for (int i = 0; i < all.size(); i++) {
      CfVariable vertical = verticals.get(i);
      List<String> level = List.of();
      int at = vertical == null ? -1 : all.indexOf(vertical);
      if (vertical != null && at < scalars.size()) {
        BigDecimal height = variables.get(at).number(variables.get(at).decode(scalars.get(at)));
        level = height == null ? level : List.of(vertical.level(height.doubleValue()));
      }
      located.add(new CfColumns.Located(all.get(i), level, false));
    }
    return located;
  }

  private int timeIndex() {
    int named = indexOf(variable -> variable.name.equals("time"));
    int marked = indexOf(v -> v.text("standard_name").equals("time") || v.text("axis").equals("T"));
    int dated = indexOf(v -> v.text("units").matches("(?s).*(yy|uu| since ).*"));
    return named >= 0 ? named : marked >= 0 ? marked : dated;
  }

  /** Position of the only such variable; -1 for none or several. */
  private int indexOf(Predicate<NccsvVariable> wanted) {
    List<NccsvVariable> found = variables.stream().filter(wanted).toList();
    return found.size() == 1 ? variables.indexOf(found.get(0)) : -1;
  }

  /** Names the time and the station as the table reader expects, unless a mapping names them. */
  private List<NamedColumns.Source> sources(ColumnMapping mapping) {
    boolean namesStation =
        variables.stream().anyMatch(v -> KeyHeadings.STATION.contains(Heading.of(v.name).key()));
    int station = namesStation ? -1 : indexOf(v -> STATION_ROLES.contains(v.text("cf_role")));
    List<NamedColumns.Source> sources = new ArrayList<>();
    for (int i = 0; i < variables.size(); i++) {
      NccsvVariable variable = variables.get(i);
      boolean isMapped =
          mapping.values().containsKey(variable.name)
              || mapping.roles().values().stream().anyMatch(names -> names.contains(variable.name));
      String role = i == timeIndex ? "time" : i == station ? "station" : variable.name;
      String unit = variable.isText() ? "" : variable.text("units");
      if (i == timeIndex) {
        unit = time != null && time.isUtc() ? "UTC" : "";
      }
      String label = columns.get(i).heading(levels.get(i), 0);
      sources.add(
          label == null
              ? new NamedColumns.Source(isMapped ? variable.name : role, unit, variable.isText())
              : new NamedColumns.Source(label, "", false));
    }
    return CfFlags.merged(
        sources,
        flags,
        one -> {
          String label = columns.get(one.flagged).flagsHeading(levels.get(one.flagged), 0);
          return new NamedColumns.Source(label == null ? one.heading : label, "", false);
        });
  }

  private ReaderOptions inZone(ReaderOptions options) {
    if (time == null || time.isUtc()) {
      return options;
    }
    ZoneId given = options.hints().zone();
    if (given != null && !given.getRules().equals(time.zone.getRules())) {
      throw new FormatException(
          "--zone is %s, but the file's time_zone is %s; nothing was stored: put it without --zone"
              .formatted(given, time.zone),
          PutCode.ZONE_CONTRADICTED.of(given, time.zone));
    }
    return options.withHints(options.hints().withZone(time.zone));
  }

  /** Passes a row on; returns why it is unreadable, or null. */
  @Nullable String row(List<String> cells, long line) {
    int width = variables.size() - scalars.size();
    if (cells.size() < width || !cells.stream().skip(width).allMatch(String::isEmpty)) {
      return "row has " + cells.size() + " fields, expected " + width;
    }
    List<String> values = new ArrayList<>(variables.size());
    for (int i = 0; i < variables.size(); i++) {
      String cell = i < scalars.size() ? scalars.get(i) : cells.get(i - scalars.size());
      String value = variables.get(i).decode(cell);
      if (value.equals("NaN") && !cell.equals(value) && !variables.get(i).text("units").isEmpty()) {
        value = "NA"; // a declared code is missing, while NaN stores nothing in an ERDDAP table
      }
      UnaryOperator<BigDecimal> conversion = columns.get(i).conversion();
      BigDecimal number = conversion == null ? null : variables.get(i).number(value);
      values.add(
          conversion == null || number == null ? value : conversion.apply(number).toPlainString());
    }
    if (time != null) {
      String rewritten = time.rewrite(values.get(timeIndex));
      if (rewritten == null) {
        return "time %s is not a time in the units %s"
            .formatted(
                FieldText.quote(values.get(timeIndex)),
                FieldText.quote(variables.get(timeIndex).text("units")));
      }
      values.set(timeIndex, rewritten);
    }
    feed.row(CfFlags.merged(values, flags, one -> one.flag(values::get)), line);
    return null;
  }

  /** Delivers the rows; returns whether they were a station list. */
  boolean finish() {
    feed.finish();
    variables.stream()
        .filter(NccsvVariable::hasInvalid)
        .forEach(v -> ValidRange.warn(v.name, sink));
    return feed.isStationList();
  }
}
