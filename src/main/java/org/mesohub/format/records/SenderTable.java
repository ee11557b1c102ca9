package org.mesohub.format.records;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.FormatException;
import org.mesohub.format.ReadOption;
import org.mesohub.format.ReaderOptions;
import org.mesohub.format.RowSink;
import org.mesohub.format.SourceHints;
import org.mesohub.format.profile.Profile;
import org.mesohub.format.read.RejectReporter;
import org.mesohub.format.table.CellKinds;
import org.mesohub.format.table.heading.Heading;
import org.mesohub.format.table.heading.HeadingVocabulary;
import org.mesohub.format.table.heading.OwnNames;
import org.mesohub.format.table.layout.columns.ColumnGuess;
import org.mesohub.format.table.layout.columns.ColumnGuess.Basis;
import org.mesohub.format.table.layout.columns.ColumnMeanings;
import org.mesohub.format.table.layout.columns.Meaning;
import org.mesohub.format.table.layout.columns.Proposals;
import org.mesohub.format.table.layout.columns.RowPeriod;
import org.mesohub.format.table.layout.columns.WeewxColumns;
import org.mesohub.format.table.mapping.ColumnMapping;
import org.mesohub.format.table.mapping.Glob;
import org.mesohub.format.table.mapping.SensorNumbers;
import org.mesohub.format.table.mapping.Target;
import org.mesohub.format.text.FieldText;
import org.mesohub.observation.Column;

/**
 * Makes a table of the records of a {@link Sender}. Its profile is computed from the columns that
 * occur, because their meaning can depend on the record. The user's mapping extends that profile.
 */
final class SenderTable {
  private static final Pattern TIME_LINE = Pattern.compile("(?im)^\\W*time\\s*=");
  private static final Pattern COLUMN_LINE =
      Pattern.compile("(?m)^[^#:=\\n]+(?:#[0-9][^:=\\n]*)?=");
  private static final Pattern EPOCH_SECONDS = Pattern.compile("[0-9]{9,10}(\\.[0-9]{0,9})?");
  private static final Pattern NO_HEADING = Pattern.compile("[^\\p{L}\\p{N}_.%-]");
  private static final Duration LIVE_WITHIN = Duration.ofMinutes(20);
  private static final int NAMES_SHOWN_MAX = 50;
  private static final int WEIGHED_MAX = 256;

  /** A line whose column no sender has; it makes a mapping without variables valid. */
  private static final String PLACEHOLDER = "mesohub_placeholder[] = $9999";

  private static final ColumnMapping UNMAPPED = extending("");

  private static final Column UNKNOWN =
      Column.decimal("unknown", 0, HeadingVocabulary.UNKNOWN_UNIT);

  private record Source(String name, Column column) {}

  private final Sender sender;
  private final RowSink sink;
  private final ColumnMapping mapping;
  private final FieldRules rules;
  private final RecordTable table;
  private final Map<Source, String> headings = new HashMap<>();
  private final Map<String, Column> columns = new HashMap<>();
  private final Map<String, BigDecimal> scales = new HashMap<>();
  private final Map<String, List<String>> missing = new HashMap<>();
  private final Map<String, ColumnMapping> answers = new HashMap<>();

  /** The results of {@link #weigh}, by its arguments without the values. */
  private final Map<List<?>, Map<String, Column>> weighed = new HashMap<>();

  private final Set<String> taken = new HashSet<>(OwnNames.KEYS);
  private final Set<String> texts = new TreeSet<>();
  private final Set<String> overruled = new HashSet<>();
  private long skipped;

  SenderTable(Sender sender, ReaderOptions options, RowSink sink) {
    this(sender, options, new HashSet<>(), sink);
  }

  private SenderTable(Sender sender, ReaderOptions options, Set<String> matched, RowSink sink) {
    SourceHints hints = options.hints();
    this.sender = sender;
    this.sink = sink;
    this.rules = rules(options, matched);
    this.mapping = rules.mapping();
    if (!mapping.filters().isEmpty()
        || !mapping.roles().keySet().equals(Set.of(ColumnMapping.Role.TIME))) {
      throw new FormatException(
          "a mapping without a time adds variables to the format %s, and cannot select rows or map their keys; add 'time = COLUMN' to describe whole records"
              .formatted(sender.format));
    }
    ZoneId zone = hints.zone() == null ? mapping.settings().zone() : hints.zone();
    hints = zone == null ? hints : hints.withZone(zone);
    this.table = new RecordTable(options.withHints(hints.withMapping("")), sink);
    table.profile(this::profile);
    sink.applied(ReadOption.MAPPING);
  }

  private static FieldRules rules(ReaderOptions options, Set<String> matched) {
    String lines = options.hints().mapping();
    return new FieldRules(lines.isEmpty() ? UNMAPPED : extending(lines), options, matched);
  }

  /** Whether a mapping has a line for the time, and thus describes whole records. */
  static boolean mapsTime(String mapping) {
    return TIME_LINE.matcher(mapping).find();
  }

  static boolean mapsVariables(String mapping) {
    return COLUMN_LINE.matcher(mapping).find();
  }

  /** Parses a mapping that may lack the time and variables. */
  static ColumnMapping extending(String mapping) {
    return ColumnMapping.parse(
        mapping + (mapsTime(mapping) ? "" : "\ntime = time\ndecimal : .\n" + PLACEHOLDER));
  }

  /** Reads the only record of a message; returns whether the time of arrival was used. */
  static boolean readMessage(
      Sender sender,
      JsonRecord row,
      Instant arrival,
      ReaderOptions options,
      Set<String> matched,
      RowSink sink) {
    List<Reading> readings = unpack(sender, row, rules(options, matched), sink);
    SourceHints hints = options.hints();
    if (readings.stream().anyMatch(reading -> !reading.station().isEmpty())) {
      hints = hints.withSettings(hints.settings().withStation(""));
    }
    var table = new SenderTable(sender, options.withHints(hints), matched, sink);
    for (Reading reading : readings) {
      String time = reading.time().isEmpty() ? arrival.toString() : epochIfUnset(reading.time());
      table.add(reading, resolved(time, hints.zone(), arrival), readings.size() == 1, row.line);
    }
    table.finish();
    return readings.stream().anyMatch(reading -> reading.time().isEmpty());
  }

  /** A time just after the epoch for a clock that counts from its start, which needs no zone. */
  static String epochIfUnset(String time) {
    return time.matches("(?!(19|20)..[01].[0-3].)[0-9]{0,8}|1970-.{11}:(?!00).*")
        ? "1970-01-01T00:00:01Z"
        : time;
  }

  /** Resolves a local time that the end of summer time repeats, if it has only just passed. */
  private static String resolved(String time, @Nullable ZoneId zone, Instant arrival) {
    if (zone == null) {
      return time;
    }
    try {
      LocalDateTime local = LocalDateTime.parse(time.replace(' ', 'T'));
      for (ZoneOffset offset : zone.getRules().getValidOffsets(local)) {
        if (Duration.between(local.toInstant(offset), arrival).abs().compareTo(LIVE_WITHIN) < 0) {
          return local.toInstant(offset).toString();
        }
      }
      return time;
    } catch (DateTimeParseException notLocal) {
      return time;
    }
  }

  private static List<Reading> unpack(
      Sender sender, JsonRecord row, FieldRules rules, RowSink sink) {
    if (!sender.mayHaveSent(row)) {
      String keys = String.join(",", row.values.keySet());
      new RejectReporter(sink).add(row.line, "the record is not of " + sender.format, keys);
      return List.of();
    }
    return switch (sender) {
      case TTS -> Uplinks.unpack(row, rules, sink);
      case RTL_433 -> RadioEvents.unpack(row);
      case WEEWX -> WeewxPackets.unpack(row, rules, sink);
    };
  }

  String format() {
    return sender.format;
  }

  void add(JsonRecord row) {
    List<Reading> readings = unpack(sender, row, rules, sink);
    skipped += readings.isEmpty() ? 1 : 0;
    readings.forEach(reading -> add(reading, reading.time(), readings.size() == 1, row.line));
  }

  private void add(Reading reading, String time, boolean isAlone, long line) {
    rules.saw(reading.cells().keySet());
    var row = new JsonRecord(line);
    row.put(Sender.TIME, new JsonRecord.Value(iso(time), true));
    if (!reading.station().isEmpty()) {
      row.put(Sender.STATION, new JsonRecord.Value(reading.station(), true));
    }
    int keys = row.values.size();
    var sensors = new SensorNumbers();
    Map<String, Column> found = new LinkedHashMap<>();

    reading
        .cells()
        .forEach((name, cell) -> {
          Column column = column(name, cell);
          if (column != null) {
            found.put(name, column);
          }
        });
    if (found.values().stream().anyMatch(SenderTable::isOpen)) {
      // Other senders define their names, and a normalized payload prevails over the decoded one.
      found.putAll(weighed(reading, found, sender == Sender.TTS && isAlone));
    }
    found.forEach((name, column) ->
        row.put(
            heading(new Source(name, rules.distinct(name, column, sensors, sink))),
            reading.value(name)));
    if (row.values.size() > keys) {
      table.add(row);
    } else {
      skipped++;
    }
  }

  private static String iso(String time) {
    if (!EPOCH_SECONDS.matcher(time).matches()) {
      return time;
    }
    return Instant.EPOCH.plusNanos(new BigDecimal(time).movePointRight(9).longValue()).toString();
  }

  /** The column of a cell; null if it is not stored, and without a unit if it must be weighed. */
  private @Nullable Column column(String name, Reading.Cell cell) {
    if (contradictsSender(name, cell.column())) {
      overruled.add(name);
      sink.warn(
          "the answer for '%s' is not applied, because %s defines that field; to change it for this sender, use a mapping"
              .formatted(name, sender.format));
    }
    ColumnMapping stated = stated(name);
    if (cell.value().isNull() || Glob.matchesAny(stated.source().ignored(), name)) {
      return null;
    }
    for (Map.Entry<String, Column> line : stated.values().entrySet()) {
      if (FieldRules.matches(line.getKey(), name)) {
        return sender == Sender.WEEWX
            ? mappedWeewx(name, line.getValue(), cell.column())
            : line.getValue();
      }
    }
    Column known = cell.column();
    if (known != null && !isOpen(known)) {
      if (sender == Sender.TTS && known.variable().endsWith("precipitation_amount")) {
        sink.warn(
            "%s is taken as the rain since the previous uplink; if it is a running total, add 'precipitation_gauge_total[%s] = %s' to a mapping"
                .formatted(FieldText.quote(name), known.unit(), name));
      }
      if (known.unit().equals("1")) {
        // The 1 of humidity1 may number a sensor.
        var field =
            new ColumnMeanings.Field(
                Heading.of(name),
                () -> List.of(cell.value().text()),
                new ColumnGuess(known, Basis.NAME));
        return ColumnMeanings.of(List.of(field), RowPeriod.INSTANT).get(0).column();
      }
      return known;
    }
    if (!CellKinds.isNumber(cell.value().text())) {
      if (texts.size() < NAMES_SHOWN_MAX) {
        texts.add(name);
      }
      return null;
    }
    return known == null ? UNKNOWN : known;
  }

  /** An answer that scales a defined field, or changes its kind of rain, is for another device. */
  private boolean contradictsSender(String name, @Nullable Column known) {
    if (sender == Sender.TTS || known == null || isOpen(known) || !isAnswered(name)) {
      return false;
    }
    ColumnMapping answer = stated(name);
    return !answer.scales().isEmpty()
        || (known.variable().contains("precipitation")
            && answer.values().values().stream()
                .anyMatch(target ->
                    target.variable().contains("precipitation")
                        && !target.variable().equals(known.variable())));
  }

  private boolean isAnswered(String name) {
    return !rules.answer(name).isBlank() && !rules.isMapped(name) && !overruled.contains(name);
  }

  private Column mappedWeewx(String name, Column target, @Nullable Column known) {
    BigDecimal scale = mapping.scales().getOrDefault(name, stated(name).scales().get(name));
    if (!rules.isMapped(name) && scale == null) {
      return WeewxColumns.answered(target, known);
    }
    WeewxColumns.checkUnit(name, target, scale, known, sink);
    return target;
  }

  private static boolean isOpen(Column column) {
    return column.unit().equals(HeadingVocabulary.UNKNOWN_UNIT);
  }

  /** The lines that apply to a field: the mapping's, or else its answer. */
  private ColumnMapping stated(String name) {
    return isAnswered(name)
        ? answers.computeIfAbsent(rules.answer(name), SenderTable::extending)
        : mapping;
  }

  private Map<String, Column> weighed(
      Reading reading, Map<String, Column> found, boolean mayBeCertain) {
    if (weighed.size() > WEIGHED_MAX) {
      weighed.clear();
    }
    return weighed.computeIfAbsent(
        List.of(Map.copyOf(found), mayBeCertain, reading.station()),
        absent -> weigh(reading, found, mayBeCertain));
  }

  /** Decides the open columns of a reading, and reports those that are only likely. */
  private Map<String, Column> weigh(
      Reading reading, Map<String, Column> found, boolean mayBeCertain) {
    List<ColumnMeanings.Field> fields = new ArrayList<>();
    found.forEach((name, column) ->
        fields.add(
            new ColumnMeanings.Field(
                Heading.of(name),
                () -> List.of(reading.value(name).text()),
                column.equals(UNKNOWN)
                    ? new ColumnGuess(ColumnGuess.own(name), Basis.NONE)
                    : new ColumnGuess(column, isOpen(column) ? Basis.NAME : Basis.EXACT))));
    var meanings = ColumnMeanings.of(fields, RowPeriod.INSTANT).iterator();
    Map<String, Column> decided = new HashMap<>();
    found.forEach((name, column) -> {
      Meaning meaning = meanings.next().withFormer(ColumnGuess.own(name));
      if (isOpen(column)) {
        // A column must depend neither on one message's values nor on its other fields.
        boolean isStable =
            mayBeCertain
                && meaning.reason().isEmpty()
                && meaning.column().sensor() == 0
                && meaning.factor().compareTo(BigDecimal.ONE) == 0;
        Proposals proposals = rules.proposals(reading, name, sink);
        boolean takes =
            proposals.takes(name, isStable ? meaning : meaning.atMostLikely(), RowPeriod.INSTANT);
        decided.put(name, takes ? meaning.column() : meaning.former());
        if (!rules.changes().settles(name, meaning.former())) {
          proposals.report();
        }
      }
    });
    return decided;
  }

  /** The sender's name, with a suffix if another column of the input has it already. */
  private String heading(Source source) {
    return headings.computeIfAbsent(
        source,
        absent -> {
          String name = "_" + NO_HEADING.matcher(source.name()).replaceAll("_");
          name = name.length() > 1 && Character.isLetter(name.charAt(1)) ? name.substring(1) : name;
          String heading = name;
          for (int i = 2; !taken.add(heading.toLowerCase(Locale.ROOT)); i++) {
            heading = name + "~" + i;
          }
          columns.put(heading, source.column());
          for (ColumnMapping lines : List.of(stated(source.name()), mapping)) {
            copySetting(lines.scales(), source.name(), heading, scales);
            copySetting(lines.columnMissing(), source.name(), heading, missing);
          }
          return heading;
        });
  }

  private Profile profile(List<String> names) {
    Map<String, Column> values = new LinkedHashMap<>();
    List<Target> targets = new ArrayList<>();
    for (String name : names) {
      Column column = columns.get(name);
      if (column != null) {
        values.put(name, column);
        targets.add(new Target(name, column, Target.Style.USUAL));
      }
    }
    Map<ColumnMapping.Role, List<String>> roles = new HashMap<>();
    roles.put(ColumnMapping.Role.TIME, List.of(Sender.TIME));
    if (names.contains(Sender.STATION)) {
      roles.put(ColumnMapping.Role.STATION, List.of(Sender.STATION));
    }
    return new Profile(
        sender.format,
        new ColumnMapping(
            roles,
            mapping.roleConstants(),
            values,
            Map.of(),
            mapping.constants(),
            ofColumns(missing, names),
            ofColumns(scales, names),
            Map.of(),
            Set.of(),
            mapping.flags(),
            mapping.settings(),
            mapping.source(),
            mapping.titles(),
            mapping.lines(),
            mapping.timing(),
            mapping.codes(),
            mapping.warnings(),
            mapping.layout(),
            targets,
            List.of()));
  }

  private static <T> void copySetting(
      Map<String, T> from, String name, String heading, Map<String, T> to) {
    from.forEach((reference, setting) -> {
      if (FieldRules.matches(reference, name) || FieldRules.matches(reference, heading)) {
        to.put(heading, setting);
      }
    });
  }

  /** The settings of the columns that a table has. */
  private static <T> Map<String, T> ofColumns(Map<String, T> settings, List<String> names) {
    Map<String, T> present = new HashMap<>(settings);
    present.keySet().retainAll(names);
    return present;
  }

  void finish() {
    table.finish();
    if (!columns.isEmpty() || !texts.isEmpty()) {
      rules.warnOfUnmatched(sink);
    }
    if (!texts.isEmpty()) {
      sink.note("not stored: " + String.join(", ", texts));
    }
    if (skipped > 0) {
      sink.note("records without weather observations: %,d".formatted(skipped));
    }
  }
}
