package org.mesohub.format.table.layout.mapped;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.FormatException;
import org.mesohub.format.table.FieldReader;
import org.mesohub.format.table.Table;
import org.mesohub.format.table.layout.columns.ColumnGuess;
import org.mesohub.format.table.mapping.ColumnMapping;
import org.mesohub.format.table.mapping.Glob;
import org.mesohub.format.table.mapping.SensorNumbers;
import org.mesohub.format.table.mapping.Target;
import org.mesohub.format.table.mapping.Target.Style;
import org.mesohub.observation.Column;
import org.mesohub.observation.ValueKind;

/** Assigns the columns of a table to the variables of its mapping, and plans their fields. */
final class MappedValues {
  private static final Set<String> POSITION = Set.of("latitude", "longitude", "surface_altitude");

  /** The fields of one station, and the columns that they read. */
  record Series(List<FieldReader> fields, List<Integer> indexes) {}

  private final FoundTable found;
  private final Table table;
  private final ColumnMapping mapping;
  private final UsedColumns columns;
  private final MappedFields fields;
  private final int intervalSeconds;
  private final boolean hasLayout;

  /** The corrections of a profile; a detected mapping already contains its own. */
  private final @Nullable MappingOverrides ofProfile;

  private final Map<Integer, Column> stored = new TreeMap<>();
  private final SensorNumbers sensors = new SensorNumbers();
  private final Map<String, Series> byStation = new LinkedHashMap<>();

  MappedValues(
      FoundTable found,
      ColumnMapping mapping,
      UsedColumns columns,
      MappedFields fields,
      int intervalSeconds) {
    this.found = found;
    this.table = found.table;
    this.mapping = mapping;
    this.columns = columns;
    this.fields = fields;
    this.intervalSeconds = intervalSeconds;
    this.hasLayout = mapping.layout() != ColumnMapping.Layout.UNSTATED;
    this.ofProfile = hasLayout ? null : found.corrections;
  }

  /** By station; under the empty id if the rows name it. */
  Map<String, Series> plan() {
    if (ofProfile != null && !mapping.isWide()) {
      addCorrected(ofProfile);
    }
    mapping.targets().stream()
        .map(this::timed)
        .forEach(mapping.isWide() ? this::addStations : this::addMatches);
    fields.checkColumnSettings(
        byStation.values().stream().flatMap(one -> one.indexes.stream()).toList());
    if (!mapping.isWide()) {
      addOthers();
    }
    return byStation;
  }

  /** The target with the table's interval, if its values cover that. */
  Target timed(Target target) {
    Column column = target.column();
    boolean isPeriodic =
        mapping.timing().periodic().contains(target.reference())
            || (mapping.timing().isDaily()
                && column.intervalSeconds() == 0
                && !POSITION.contains(column.variable())
                && !(hasLayout && column.kind() == ValueKind.TEXT));
    return isPeriodic ? target.with(column.withInterval(intervalSeconds)) : target;
  }

  /** A pattern takes the columns that no earlier line has taken, as successive sensors. */
  private void addMatches(Target target) {
    String reference = target.reference();
    boolean isOptional = mapping.source().hasOptionalColumns();
    int exact = isOptional ? -1 : References.findExact(table, reference);
    if (exact >= 0 && (ofProfile == null || !ofProfile.mapping.source().detectsColumns())) {
      sensors.distinct(target.column());
      add(columns.index(reference), target);
      return;
    }
    List<Integer> matches = References.findAll(table, reference);
    if (matches.isEmpty() && !isOptional) {
      if (hasLayout || !table.context().hasKeyedRecords) {
        throw References.absent(reference);
      }
      table.warn(
          "the JSON lacks the key '%s', so its value is missing; if it never has that key, correct the mapping"
              .formatted(reference));
    }
    for (int index : matches) {
      if (!columns.isUsed(index)) {
        add(index, target.with(sensors.distinct(target.column())));
      }
    }
  }

  /** A corrected column keeps the profile's rules for its cells and its interval. */
  private void addCorrected(MappingOverrides corrections) {
    corrections.requireColumns();
    for (int index : columns.unused()) {
      Column column = corrections.target(index);
      if (column != null) {
        Optional<Target> replaced =
            mapping.targets().stream()
                .filter(one -> References.findAll(table, one.reference()).contains(index))
                .findFirst();
        int seconds =
            replaced
                .map(Target::column)
                .filter(one -> one.variable().equals(column.variable()))
                .map(Column::intervalSeconds)
                .orElse(0);
        Target target =
            timed(
                new Target(
                    replaced.map(Target::reference).orElse(table.name(index)),
                    column.intervalSeconds() == 0 ? column.withInterval(seconds) : column,
                    Style.USUAL));
        add(
            index,
            target.with(
                sensors.distinct(column.intervalSeconds() == 0 ? target.column() : column)));
      } else if (corrections.isIgnored(index)) {
        columns.mention(index);
        found.report.skipped(index);
      }
    }
  }

  private void addOthers() {
    Map<Integer, Column> others = new TreeMap<>();
    for (int index : columns.unused()) {
      if (!columns.isIgnored(index)) {
        others.put(
            index,
            ColumnGuess.unknown(table.heading(index))
                .column()
                .withInterval(mapping.timing().seconds()));
      }
    }
    Map<Integer, Column> known =
        ofProfile == null || others.isEmpty()
            ? Map.of()
            : new OtherColumns(found, mapping, ofProfile.proposals).weigh(stored, others);
    others.forEach((index, own) -> {
      if (!columns.isUsed(index) && Glob.matchesAny(mapping.source().kept(), table.name(index))) {
        add(
            index,
            new Target(
                table.name(index), sensors.distinct(known.getOrDefault(index, own)), Style.OWN));
      }
    });
  }

  private void addStations(Target target) {
    Pattern pattern = headingPattern(target.reference());
    boolean hasMatch = false;
    for (int index : columns.unused()) {
      Matcher heading = pattern.matcher(table.name(index));
      if (heading.matches()) {
        hasMatch = true;
        add(
            index,
            new Target(target.reference(), target.column(), target.style(), heading.group(1)));
      }
    }
    if (!hasMatch) {
      throw new FormatException(
          "no heading matches the mapping's '" + target.reference() + "'; correct it");
    }
  }

  private static Pattern headingPattern(String reference) {
    int star = reference.indexOf(ColumnMapping.WILDCARD);
    if (star < 0) {
      throw new FormatException(
          "the mapping has 'station = *', so '%s' needs a * where the headings name the station"
              .formatted(reference));
    }
    return Pattern.compile(
        Pattern.quote(reference.substring(0, star))
            + "(.+)"
            + Pattern.quote(reference.substring(star + 1)),
        Pattern.CASE_INSENSITIVE);
  }

  private void add(int index, Target target) {
    Series series =
        byStation.computeIfAbsent(
            target.station(), id -> new Series(new ArrayList<>(), new ArrayList<>()));
    stored.put(index, target.column());
    series.indexes.add(columns.use(index));
    if (!hasLayout) {
      found.report.column(index, target.column());
    }
    String hours = mapping.timing().hoursColumn();
    series.fields.add(
        hours.isEmpty() || !mapping.timing().periodic().contains(target.reference())
            ? fields.field(index, target)
            : MappedTimes.byInterval(
                hours,
                mapping.timing().isDaily(),
                columns.index(hours),
                index,
                seconds ->
                    fields.field(index, target.with(target.column().withInterval(seconds)))));
  }
}
