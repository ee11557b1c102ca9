package org.mesohub.format.table.layout.plain;

import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.Question;
import org.mesohub.format.ReadOption;
import org.mesohub.format.table.CellKinds;
import org.mesohub.format.table.KeyField;
import org.mesohub.format.table.Table;
import org.mesohub.format.table.TableContext;
import org.mesohub.format.table.TableRow;
import org.mesohub.format.table.TimeField;
import org.mesohub.format.table.heading.ColumnNames;
import org.mesohub.format.table.heading.Heading;
import org.mesohub.format.table.heading.KeyHeadings;
import org.mesohub.format.table.heading.KeyHeadings.StationHint;
import org.mesohub.format.table.layout.columns.ColumnGuess;
import org.mesohub.format.table.layout.columns.ExportKind;
import org.mesohub.format.table.layout.columns.PeriodBounds;
import org.mesohub.format.table.layout.columns.RowPeriod;
import org.mesohub.format.table.layout.columns.StatedZones;
import org.mesohub.format.table.layout.columns.StationColumn;
import org.mesohub.format.table.layout.columns.TimeColumns;
import org.mesohub.format.table.layout.mapped.MappingOverrides;
import org.mesohub.format.table.layout.mapped.References;
import org.mesohub.format.table.mapping.ColumnMapping;
import org.mesohub.format.table.mapping.ColumnMapping.Role;
import org.mesohub.format.table.mapping.Target;

/** Detects the network, station and time of a plain table's rows, and what a row covers. */
final class TableKeys {
  private static final int REPEATS_MIN = 4;
  private static final Pattern NUMBERED_NAME = Pattern.compile("\\p{L}{3,}[-_ ]?[0-9]+");
  private static final EnumSet<StationHint> CLEAR_HINTS = EnumSet.copyOf(StationColumn.CLEAR_HINTS);

  /** The columns that hold no values. */
  final Set<Integer> used = new HashSet<>();

  private final Table table;
  private final ExportKind export;
  private final MappingDraft draft;
  private final MappingOverrides corrections;
  private final TableContext context;
  private final KeyField network;
  private final TimeColumns times;
  private int stationIndex = -1;
  private boolean isPeriodOpen;

  TableKeys(MappingDraft draft) {
    this.table = draft.found.table;
    this.export = draft.found.export;
    this.draft = draft;
    this.corrections = draft.corrections;
    this.context = table.context();
    this.times = times();
    used.addAll(times.indexes());
    int networkIndex = corrections.column(Role.NETWORK, table.indexOfKey(KeyHeadings.NETWORK));
    this.network =
        networkIndex < 0 ? KeyField.network(context) : KeyField.network(context, networkIndex);
    if (networkIndex >= 0) {
      claim("network", networkIndex);
    }
  }

  private void claim(String role, int... indexes) {
    IntStream.of(indexes).forEach(used::add);
    draft.role(role, indexes);
    if (!export.hasKeys() && !role.equals("station")) {
      draft.found.report.role("the " + role, indexes);
    }
  }

  KeyField station() {
    int[] joined = corrections.role(Role.STATION);
    if (joined.length > 1) {
      claim("station", joined);
      return KeyField.station(context, joined);
    }
    boolean isGiven = !context.settings().station().isEmpty();
    stationIndex = StationColumn.of(table, this::isOpen);
    boolean isNamedById = table.indexOfKey(KeyHeadings.STATION) >= 0;
    int detected = stationIndex;
    stationIndex = corrections.column(Role.STATION, detected);
    isNamedById = corrections.has(Role.STATION) || (isNamedById && stationIndex == detected);
    int other = isNamedById ? -1 : otherId() >= 0 ? otherId() : hinted(CLEAR_HINTS);
    // A name may change within one station's series.
    if (isOpen(other)
        && mergesStations(other)
        && (other == otherId()
            || StationHint.ID.matches(table.heading(other))
            || distinctRows(stationIndex) < distinctRows(other))) {
      confirm(
          other,
          "'%s' has several stations, which %s would merge"
              .formatted(
                  table.name(other),
                  stationIndex < 0 ? "--station" : "'" + table.name(stationIndex) + "'"),
          "station = " + draft.reference(other));
      if (isGiven) {
        draft.refuse("leave out --station");
      }
      return KeyField.station(context, other);
    }
    int likely =
        isOpen(other) && mergesStations(other) ? other : stationIndex < 0 ? likelyStation() : -1;
    if (likely >= 0 && (!isGiven || mergesStations(likely))) {
      String reason =
          "'%s' probably names the station, as in '%.40s'"
              .formatted(table.name(likely), table.values(likely).get(0));
      String line = "station = " + draft.reference(likely);
      if (!isGiven && stationIndex < 0) {
        confirm(likely, reason, line);
        draft.refuse("if it does not, pass --station ID");
        return KeyField.station(context, likely);
      }
      // Without a proposal, because --accept must not contradict --station.
      draft.propose(
          question(likely, reason + ", and has several, which are merged", line).withProposal(""));
    }
    if (stationIndex >= 0) {
      claim("station", stationIndex);
      KeyField ids = KeyField.station(context, stationIndex);
      return export.hasKeys() ? ids : ids.fromDataFrame();
    }
    if (isGiven) {
      draft.option("station : " + context.settings().station());
    } else {
      draft.ask(Question.of(ReadOption.STATION, "no column names the station"));
      draft.openToOption(
          "no column names the station: pass --station ID"
              + (mayBeWide() ? " (if each column is a station, --column '*=VARIABLE[UNIT]')" : ""),
          "The id of the station, or: station = COLUMN. If each column is a station: station = *",
          "station : ?");
    }
    return KeyField.station(context);
  }

  /** Whether the table has several columns of values, and no heading of theirs names a variable. */
  private boolean mayBeWide() {
    List<String> names =
        IntStream.range(0, table.width()).filter(this::isOpen).mapToObj(table::name).toList();
    return table.hasHeading()
        && names.size() > 1
        && names.stream().noneMatch(TableShape::namesVariable);
  }

  /** Whether neither an option, a line of the mapping nor a heading names the station. */
  boolean lacksStation() {
    return context.settings().station().isEmpty()
        && !corrections.has(Role.STATION)
        && table.indexOfKey(KeyHeadings.STATION) < 0
        && table.indexOfKey(KeyHeadings.STATION_FALLBACK) < 0
        && otherId() < 0
        && hinted(EnumSet.allOf(StationHint.class)) < 0;
  }

  /** Whether a column exists, and neither detection nor the mapping has a use for it yet. */
  boolean isOpen(int index) {
    return index >= 0
        && !used.contains(index)
        && !corrections.isIgnored(index)
        && corrections.target(index) == null;
  }

  /** Refuses the table with a proposal, which the further questions take for granted. */
  void confirm(int index, String reason, String lines) {
    draft.require(question(index, reason, lines));
    used.add(index);
  }

  private Question question(int index, String reason, String lines) {
    String column = draft.reference(index);
    String kept =
        table.hasHeading()
            ? new Target(
                    column, ColumnGuess.unknown(table.heading(index)).column(), Target.Style.OWN)
                .line()
            : "ignore : " + column;
    return Question.ofColumn(
        column,
        reason,
        lines,
        List.of(
            new Question.Choice(lines, lines.replace("\n", ", ")),
            new Question.Choice(kept, "keep it as it is")));
  }

  /** Whether a column has a name or a whole number in every row. */
  boolean holdsLabels(int index) {
    return isOpen(index) && StationColumn.holdsLabels(table, index);
  }

  private int hinted(Set<StationHint> hints) {
    return hints.stream()
        .mapToInt(hint ->
            table.indexWhere(i ->
                hint.matches(table.heading(i))
                    && holdsLabels(i)
                    && (CLEAR_HINTS.contains(hint)
                        || (!StationColumn.isRowNumber(table, i)
                            && (hint != StationHint.CODE
                                || context.settings().station().isEmpty())))))
        .filter(index -> index >= 0)
        .findFirst()
        .orElse(-1);
  }

  private int likelyStation() {
    int named = hinted(EnumSet.complementOf(CLEAR_HINTS));
    if (named < 0 && context.settings().station().isEmpty()) {
      named =
          table.indexWhere(i ->
              holdsLabels(i)
                  && 2 * Set.copyOf(table.values(i)).size() < table.values(i).size()
                  && (table.heading(i).key().matches("id.|.id")
                      || table.isMostly(i, NUMBERED_NAME.asMatchPredicate())));
    }
    return named >= 0 || used.size() > times.indexes().size() ? named : distinguishing();
  }

  /** A column with few labels that distinguishes the rows of one time; -1 for none. */
  private int distinguishing() {
    long series = times.indexes().isEmpty() ? table.rows().size() : distinctRows(-1);
    return 3 * series > 2L * table.rows().size()
        ? -1
        : table.indexWhere(i ->
            holdsLabels(i)
                && (CellKinds.content(table.values(i)) == CellKinds.Content.TEXT
                    || KeyHeadings.hasWord(table.heading(i), "id-word"))
                && table.values(i).stream().noneMatch(TableShape.NOT_A_STATION.asMatchPredicate())
                && Set.copyOf(table.values(i)).size() < table.values(i).size()
                && 10 * distinctRows(i) > 9L * table.rows().size());
  }

  private long distinctRows(int other) {
    return table.rows().stream()
        .map(row -> List.of(times.indexes().stream().map(row::cell).toList(), row.cell(other)))
        .distinct()
        .count();
  }

  private int otherId() {
    return StationColumn.otherId(table);
  }

  /** Whether the sample has two ids in a column for one of the chosen stations. */
  private boolean mergesStations(int ids) {
    Map<String, String> byStation = new HashMap<>();
    return table.rows().stream()
        .filter(row -> !row.cell(ids).isEmpty())
        .anyMatch(row ->
            !byStation
                .computeIfAbsent(row.cell(stationIndex), any -> row.cell(ids))
                .equals(row.cell(ids)));
  }

  private TimeColumns times() {
    TimeColumns detected = TimeColumns.find(table);
    List<Integer> chosen =
        IntStream.of(corrections.role(Role.TIME, detected.positions())).boxed().toList();
    if (!corrections.hasTargets() && !export.hasKeys()) {
      UnreadShapes.check(table, detected);
    }
    if (!chosen.isEmpty() && chosen.equals(detected.indexes())) {
      return detected;
    }
    List<TimeColumns> candidates =
        HeadlessDraft.isMixedArray(table)
            ? List.of(new TimeColumns(List.of(1, 2, 3), "yyyy D HHmm"))
            : TimeColumns.candidates(table);
    if (corrections.has(Role.TIME)) {
      return candidates.stream()
          .filter(one -> one.indexes().equals(chosen))
          .findFirst()
          .orElse(new TimeColumns(chosen, ""));
    }
    return proposed(
        candidates.stream().filter(one -> one.indexes().stream().allMatch(this::isOpen)).toList());
  }

  /** Asks which candidate is the time, and returns the first. */
  private TimeColumns proposed(List<TimeColumns> candidates) {
    if (candidates.isEmpty()) {
      return new TimeColumns(List.of(), "");
    }
    List<Question.Choice> choices =
        candidates.stream()
            .map(one ->
                one.indexes().stream().map(draft::reference).collect(Collectors.joining(" + ")))
            .map(columns -> new Question.Choice("time = " + columns, columns))
            .toList();
    String reason =
        "it is unclear which column is the time; it is probably '%s', because %s"
            .formatted(
                choices.get(0).label(),
                choices.size() == 1
                    ? "only its cells look like times"
                    : "its heading and cells fit best");
    draft.require(
        Question.ofColumn(choices.get(0).label(), reason, choices.get(0).value(), choices));
    return candidates.get(0);
  }

  @Nullable TimeField time() {
    if (times.indexes().isEmpty()) {
      draft.open(
          "it is unclear which column is the time",
          "The column of the time, or: DATE + TIME. Add 'zone : UTC' if it has no offset.",
          "time = ?");
      return null;
    }
    claim("time", times.positions());
    TimeField time = times.field(table);
    StatedZones.check(table, times.positions());
    if (export.isCsv()) {
      time.orUtc();
    }
    String format =
        context.settings().timeFormat().isEmpty()
            ? times.format()
            : context.settings().timeFormat();
    time.questions().forEach(draft::ask);
    if (!time.formatQuestion().isEmpty()) {
      draft.openToOption(time.formatQuestion(), "The pattern of the times.", "timeFormat : ?");
    } else if (!format.isEmpty()) {
      draft.known("timeFormat : " + format);
      if (!table.hasHeading()) {
        draft.uses.setting("timeFormat : " + format);
      }
    } else {
      String settled = times.settledFormat(table);
      if (!settled.isEmpty()) {
        draft.option("timeFormat : " + settled);
      }
    }
    if (time.needsZone()) {
      draft.openToOption(
          "the table's timestamps have no time zone: pass --zone UTC, -07:00 or America/Denver",
          "The time zone: UTC, -07:00, America/Denver.",
          "zone : ?");
    } else if (context.settings().zone() != null) {
      draft.option("zone : " + context.settings().zone());
    } else if (export.isCsv()) {
      draft.offer("zone : UTC");
    }
    return time;
  }

  /**
   * Refuses a table whose rows would mostly replace each other.
   *
   * @param variable the column of a long table that names the variable; else -1
   */
  void checkRepeats(TimeField time, KeyField station, int variable) {
    Set<List<String>> keys = new HashSet<>();
    Set<List<String>> distinctRows = new HashSet<>();
    if (export.hasKeys()) {
      return;
    }
    for (TableRow row :
        table.rows().stream()
            .filter(References.filter(corrections.mapping, table, false))
            .toList()) {
      keys.add(List.of(network.id(row), station.id(row), time.text(row), row.cell(variable)));
      distinctRows.add(row.cells());
    }
    int repeats = distinctRows.size() - keys.size();
    if (repeats >= REPEATS_MIN && repeats >= keys.size()) {
      draft.open(
          "%d of the first %d rows repeat a station and time, and would replace each other"
              .formatted(repeats, table.rows().size()),
          "Complete the station or time above, or select rows with: where COLUMN : VALUE",
          "# where ? : ?");
    }
  }

  /**
   * @param variable the column of a long table that names the variable; else -1
   */
  RowPeriod period(@Nullable TimeField time, int variable) {
    if (time == null || export.isCsv() || corrections.mapping.states("interval")) {
      return statedPeriod(corrections.mapping);
    }
    List<Heading> values =
        variable < 0
            ? table.headings()
            : table.values(variable).stream().distinct().map(Heading::of).toList();
    RowPeriod period = RowPeriod.of(table, times, time, values);
    if (period != RowPeriod.INSTANT) {
      draft.resolved("interval : " + period.name().toLowerCase(Locale.ROOT));
    } else if (RowPeriod.endsAtDates(table, times, values)) {
      draft.resolved("stamp : date");
    } else if (!corrections.mapping.states("stamp")) {
      isPeriodOpen = true;
      PeriodBounds.ofStart(table, times, values).ifPresent(draft::propose);
    }
    return period;
  }

  /** Asks with a refusal what its offered line for the time would confirm unasked. */
  void checkMidnights() {
    if (isPeriodOpen && draft.hasQuestions() && !corrections.has(Role.TIME)) {
      PeriodBounds.ofMidnights(table, times).ifPresent(draft::propose);
    }
  }

  static RowPeriod statedPeriod(ColumnMapping mapping) {
    return mapping.timing().isDaily()
        ? mapping.timing().seconds() == ColumnNames.MONTH_SECONDS ? RowPeriod.MONTH : RowPeriod.DAY
        : RowPeriod.INSTANT;
  }
}
