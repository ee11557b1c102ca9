package org.mesohub.input.ingest.sensor;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.mesohub.api.ApiException;
import org.mesohub.api.GivenColumns;
import org.mesohub.api.settings.RecordedTable;
import org.mesohub.api.settings.RememberedAnswers;
import org.mesohub.format.ColumnText;
import org.mesohub.format.FieldNames;
import org.mesohub.format.FormatException;
import org.mesohub.format.SensorRecord;
import org.mesohub.format.SensorRecord.Basis;
import org.mesohub.format.table.mapping.ColumnMapping;
import org.mesohub.format.table.mapping.ColumnTable;
import org.mesohub.format.table.mapping.Target;
import org.mesohub.observation.Column;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.Units;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.proto.v1.SensorInfo;
import org.mesohub.proto.v1.SetSensorsRequest;

/**
 * Says what fields of senders mean for a whole network. That is stored as an answer, which unlike a
 * correction leaves tables alone, and yields to what a message says about its place and its unit.
 *
 * @param isStored whether the network has values in a column
 */
record SenderFields(RememberedAnswers answers, SensorList list, Predicate<Column> isStored) {
  /** In place of the id of a table, it selects the fields of senders. */
  static final String TABLE = "senders";

  private static final int NAME_CHARS_MAX = 256;

  /**
   * @param lines the sensor as lines of a mapping
   */
  record Description(SensorRecord sensor, String lines, boolean isOnlyFactor) {}

  /** Whether a request for the network at all times describes fields, and corrects nothing. */
  boolean areDescribedBy(SetSensorsRequest request) {
    boolean isSelected = request.getTable().equals(TABLE);
    if (!isSelected && !request.getTable().isEmpty()) {
      return false;
    }
    List<SensorList.Row> rows = list.rows();
    for (SetSensorsRequest.Change change : request.getChangesList()) {
      String name = change.getName().strip();
      if (isCorrected(name) || corrects(name, change.getMeaning(), isSelected)) {
        return false;
      }
      if (!isSelected && namesRecord(name, rows)) {
        requireNoSender(name);
        return false;
      }
    }
    return true;
  }

  /** A correction in force would go before the answer. */
  private boolean isCorrected(String name) {
    return list.store().field(list.network(), name).made().stream()
        .anyMatch(one -> one.change().station().isEmpty());
  }

  /**
   * Whether a meaning amends the present reading: a mark, a unit alone, or another unit than the
   * field's name states.
   */
  private static boolean corrects(String name, String meaning, boolean isSelected) {
    if (ColumnText.isMark(meaning) || ColumnText.isUnit(meaning.strip())) {
      return true;
    }
    if (isSelected || name.isEmpty() || hasFactor(meaning)) {
      return false;
    }
    try {
      SensorRecord next = GivenColumns.meaning(meaning, unanswered(name));
      return !next.inUnit(usual(name).unit()).equals(next);
    } catch (IllegalArgumentException _) {
      return false; // reported when it is read
    }
  }

  /** Whether a name is a heading of a table, or that of a column. */
  private boolean namesRecord(String name, List<SensorList.Row> rows) {
    return (name.contains("[") && VariableDictionary.byLabel(name).isPresent())
        || tables()
            .flatMap(table -> table.answer().getHeadingsList().stream())
            .anyMatch(name::equalsIgnoreCase)
        || rows.stream()
            .filter(row -> !row.isOfField())
            .anyMatch(row -> row.sensor().heading().equalsIgnoreCase(name) || row.hasColumn(name));
  }

  private Stream<RecordedTable> tables() {
    return list.store().tables(list.network()).stream().filter(table -> !table.isField());
  }

  /** Refuses a name under which values are stored that no table explains. */
  private void requireNoSender(String name) {
    List<Column> explained =
        tables()
            .flatMap(table ->
                Stream.concat(
                    table.history(List.of()).stream(),
                    table.differences().stream().map(one -> one.sensor())))
            .flatMap(sensor -> Stream.ofNullable(sensor.column()))
            .toList();
    if (!name.contains("[")
        && !explained.isEmpty()
        && FieldNames.columns(name).stream()
            .filter(one -> isUnsettled(one) && !explained.contains(one))
            .anyMatch(isStored)) {
      throw ApiException.invalid(
          "'%s' names a sensor of a table and a field of senders; add --table %s, or the table's id from 'mesohub sensors list'"
              .formatted(name, TABLE));
    }
  }

  /** Whether a column lacks a known variable, or a unit of that. */
  private static boolean isUnsettled(Column column) {
    return ColumnText.choice(column.variable()).stream()
        .noneMatch(known -> Units.convertible(column.unit(), known.unit()));
  }

  /** The request without {@link #TABLE}, which a correction cannot select. */
  SetSensorsRequest asCorrection(SetSensorsRequest request) {
    if (!request.getTable().equals(TABLE)) {
      return request;
    }
    List<SensorList.Row> rows = list.rows();
    for (SetSensorsRequest.Change change : request.getChangesList()) {
      if (namesRecord(change.getName().strip(), rows)) {
        throw ApiException.invalid(
            "'%.64s' also names a sensor of a table, so its field cannot be corrected by that name; name its column as 'mesohub sensors list STATION' does"
                .formatted(change.getName()));
      }
    }
    return request.toBuilder().clearTable().build();
  }

  /** Fails unless all changes are valid. */
  List<Description> read(SetSensorsRequest request) {
    List<Description> all = new ArrayList<>();
    for (SetSensorsRequest.Change change : request.getChangesList()) {
      String name = change.getName().strip();
      if (all.stream().anyMatch(one -> one.sensor.heading().equalsIgnoreCase(name))) {
        throw ApiException.invalid("'%s' is named twice; give it one meaning".formatted(name));
      }
      if (!isName(name)) {
        throw ApiException.invalid(
            "'%.64s' is not the name of one field; see 'mesohub sensors list'".formatted(name));
      }
      try {
        all.add(read(name, change.getMeaning().strip()));
      } catch (IllegalArgumentException | FormatException e) {
        throw ApiException.invalid("the meaning of '%s': %s".formatted(name, e.getMessage()));
      }
    }
    return all;
  }

  /** Whether the lines of a mapping can name a field, and no other with it. */
  private static boolean isName(String name) {
    try {
      return name.length() <= NAME_CHARS_MAX
          && name.matches("(?!\\$)[^*?|\\p{Cntrl}]+")
          && ColumnTable.parse("own x[] = " + name + "\nscale " + name + " : 1").written().stream()
              .allMatch(
                  line -> line.key().equals("columns") || line.columns().equals(List.of(name)));
    } catch (FormatException _) {
      return false;
    }
  }

  /** What the meaning leaves open stays as it is. */
  private Description read(String name, String meaning) {
    ColumnMapping before = ColumnTable.parse(answers.lines(list.network(), List.of(name)));
    Column answered = before.values().values().stream().findFirst().orElse(null);
    boolean isOnlyFactor =
        answered == null && before.source().ignored().isEmpty() && meaning.matches("[*×].*");
    Column own = Objects.requireNonNull(ColumnText.own(name).untimed());
    Column present = isOnlyFactor ? own : answered == null ? usual(name) : answered;
    BigDecimal scale = before.scales().values().stream().findFirst().orElse(BigDecimal.ONE);
    SensorRecord next =
        GivenColumns.meaning(meaning, SensorRecord.of(name, present, scale, Basis.ANSWERED));
    Column column = next.untimed();
    List<String> lines = new ArrayList<>();
    if (!isOnlyFactor) {
      lines.add(column == null ? "ignore : " + name : Target.line(column, name));
    }
    // A stated factor of 1 also goes before that of a less specific name.
    if (column != null && (next.isScaled() || hasFactor(meaning))) {
      lines.add("scale " + name + " : " + next.scale().toPlainString());
    }
    ColumnTable.parse(String.join("\n", lines));
    return new Description(next, String.join("\n", lines), isOnlyFactor);
  }

  private static boolean hasFactor(String meaning) {
    return meaning.contains("*") || meaning.contains("×");
  }

  private static Column usual(String name) {
    return FieldNames.columns(name).getFirst();
  }

  private static SensorRecord unanswered(String name) {
    return SensorRecord.of(name, usual(name), BigDecimal.ONE, Basis.DEFINED);
  }

  void remember(Description field) {
    answers.add(
        list.network(), List.of(field.sensor.heading()), field.lines, Map.of(), Set.of(), "");
  }

  SensorInfo info(Description field) {
    SensorInfo info = list.info(new SensorList.Row(null, "", field.sensor, TimeRange.ALL));
    SensorInfo.Builder answered = info.toBuilder().setBasis(Basis.ANSWERED.toString());
    return field.isOnlyFactor
        ? answered.clearColumn().setMeaning(RememberedSensors.BY_NAME).build()
        : answered.build();
  }
}
