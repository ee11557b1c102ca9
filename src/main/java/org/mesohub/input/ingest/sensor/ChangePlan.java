package org.mesohub.input.ingest.sensor;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.mesohub.api.ApiException;
import org.mesohub.api.GivenColumns;
import org.mesohub.api.settings.RecordedTable;
import org.mesohub.format.ColumnText;
import org.mesohub.format.FieldNames;
import org.mesohub.format.SensorRecord;
import org.mesohub.format.SensorRecord.Basis;
import org.mesohub.observation.Column;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.observation.notice.ChangeCode;
import org.mesohub.observation.notice.Notice;
import org.mesohub.observation.notice.Noticed;
import org.mesohub.proto.v1.SetSensorsRequest;

/** Finds the headings and fields that a request names, and their new meanings. */
final class ChangePlan {
  final List<Correction> corrections = new ArrayList<>();
  final List<Notice> warnings = new ArrayList<>();

  /** The columns that another heading of another table has too. */
  final Set<Column> shared = new HashSet<>();

  /** The corrections that mark a column as indoor or private, until it has its sensor number. */
  private final List<Correction> unnumbered = new ArrayList<>();

  private final SensorList list;
  private final List<SensorList.Row> rows;
  private final TimeRange period;
  private final Predicate<Column> isStored;

  /**
   * @param isStored whether the station, or the network, has values in a column
   */
  ChangePlan(
      SensorList list, SetSensorsRequest request, TimeRange period, Predicate<Column> isStored) {
    this.list = list;
    this.period = period;
    this.isStored = isStored;
    this.rows = list.rows().stream().filter(row -> row.owner().equals(list.station())).toList();
    for (SetSensorsRequest.Change change : request.getChangesList()) {
      for (SensorList.Row row : named(change.getName().strip(), request.getTable())) {
        add(row, change.getMeaning());
      }
    }
    while (!unnumbered.isEmpty()) {
      Correction marked = unnumbered.remove(0);
      corrections.set(
          corrections.indexOf(marked),
          new Correction(marked.table(), withFreeNumber(marked.next()), List.of()));
    }
    corrections.forEach(this::check);
  }

  /** Of each heading that has a name, the row at the end of the period. */
  private List<SensorList.Row> named(String name, String table) {
    List<SensorList.Row> candidates =
        rows.stream()
            .filter(
                row -> table.isEmpty() || (row.table() != null && row.table().id().equals(table)))
            .toList();
    List<SensorList.Row> matches = candidates.stream().filter(row -> row.hasHeading(name)).toList();
    if (matches.isEmpty()) {
      matches = candidates.stream().filter(row -> row.hasColumn(name)).toList();
    }
    if (matches.isEmpty()) {
      if (!table.isEmpty()) {
        throw new ApiException(
            ApiException.Reason.NOT_FOUND,
            ChangeCode.UNKNOWN_HEADING.of("%.64s".formatted(table), "%.64s".formatted(name)));
      }
      return List.of(field(name));
    }
    Map<List<Object>, SensorList.Row> byHeading = new LinkedHashMap<>();
    for (SensorList.Row match : matches) {
      SensorList.Row atEnd =
          rows.stream()
              .filter(row -> isSame(row, match) && row.period().contains(period.toMicros() - 1))
              .findFirst()
              .orElse(match);
      byHeading.put(
          List.of(
              match.table() == null ? "" : match.table().id(),
              match.sensor().heading(),
              match.sensor().unitCell()),
          atEnd);
    }
    List<SensorList.Row> found = List.copyOf(byHeading.values());
    if (found.stream()
        .anyMatch(row ->
            !row.sensor().agreesWith(found.get(0).sensor())
                || !row.sensor().heading().equalsIgnoreCase(found.get(0).sensor().heading()))) {
      throw ApiException.invalid(
          "'%s' names several sensors: %s; name one as 'mesohub sensors list' does, if need be with --table ID"
              .formatted(
                  name,
                  found.stream()
                      .map(row ->
                          "'%s' (%s%s)"
                              .formatted(
                                  row.sensor().heading(),
                                  ColumnText.everyday(row.sensor()),
                                  row.table() == null || row.isOfField()
                                      ? ""
                                      : "; table " + row.table().id()))
                      .collect(Collectors.joining(", "))));
    }
    return found;
  }

  private static boolean isSame(SensorList.Row a, SensorList.Row b) {
    return a.sensor().hasHeadingOf(b.sensor())
        && Objects.equals(
            a.table() == null ? null : a.table().id(), b.table() == null ? null : b.table().id());
  }

  /** A field without a record is in the column that its sender's names give it. */
  private SensorList.Row field(String name) {
    List<Column> usual =
        name.isEmpty()
            ? List.of()
            : name.contains("[")
                ? VariableDictionary.byLabel(name).stream().toList()
                : FieldNames.columns(name);
    if (usual.isEmpty() || name.length() > 256 || name.matches("(?s)\\$.*|.*[*?|\\p{Cntrl}].*")) {
      throw new ApiException(
          ApiException.Reason.NOT_FOUND,
          ChangeCode.UNKNOWN_SENSOR.of(ColumnText.sensor("%.64s".formatted(name))));
    }
    Column former =
        Stream.concat(
                usual.stream().filter(isStored),
                sentColumns()
                    .filter(one ->
                        usual.stream()
                            .anyMatch(other ->
                                other
                                    .withUnit(one.unit())
                                    .withInterval(one.intervalSeconds())
                                    .equals(one))))
            .findFirst()
            .orElse(null);
    if (former == null) {
      former = usual.get(0);
      warnings.add(ChangeCode.SENSOR_WITHOUT_VALUES.of(ColumnText.sensor(name)));
    }
    var sensor =
        SensorRecord.of(
                name.contains("[") ? ColumnText.label(former) : name,
                former,
                BigDecimal.ONE,
                Basis.DEFINED)
            .withFormer(former);
    return new SensorList.Row(null, list.station(), sensor, TimeRange.ALL);
  }

  /**
   * The stored columns whose unit a message may have stated beside the field's name. For a network,
   * only those of senders of changes are known.
   */
  private Stream<Column> sentColumns() {
    return list.station().isEmpty()
        ? list.store().held(list.network()::equals).values().stream()
            .flatMap(Set::stream)
            .distinct()
            .sorted()
            .filter(isStored)
        : list.stored().keySet().stream();
  }

  private void add(SensorList.Row row, String meaning) {
    SensorRecord present = row.sensor();
    RecordedTable table =
        row.table() == null ? list.store().field(list.network(), present.heading()) : row.table();
    Column column = present.untimed();
    if (row.isOfField()
        && column != null
        && present.former() != null
        && column.intervalSeconds() == present.former().intervalSeconds()) {
      present =
          present
              .withMeaning(column.withInterval(0), present.scale())
              .withTableSeconds(column.intervalSeconds());
    }
    if (corrections.stream()
        .anyMatch(
            one -> one.table().id().equals(table.id()) && one.next().hasHeadingOf(row.sensor()))) {
      throw ApiException.invalid(
          "'%s' is named twice; give it one meaning".formatted(present.heading()));
    }
    try {
      SensorRecord next = withInterval(GivenColumns.meaning(meaning, present), present, table);
      var correction = new Correction(table, next.withBasis(Basis.SET, false), List.of());
      corrections.add(correction);
      if (ColumnText.isMark(meaning) && !Objects.equals(next.column(), present.column())) {
        unnumbered.add(correction);
      }
    } catch (IllegalArgumentException e) {
      throw ApiException.invalid(
          ChangeCode.INVALID_MEANING.of(ColumnText.sensor(present.heading()), Noticed.orPlain(e)));
    }
  }

  /** A meaning without an interval keeps that of a profile, and so does a new unit of any table. */
  private static SensorRecord withInterval(
      SensorRecord next, SensorRecord present, RecordedTable table) {
    Column from = present.untimed();
    Column to = next.untimed();
    if (from == null || to == null || to.intervalSeconds() > 0 || table.isField()) {
      return next;
    }
    boolean isNewUnit = to.variable().equals(from.variable()) && !to.unit().equals(from.unit());
    return isNewUnit || (!table.stored().getProfile().isEmpty() && to.kind() == from.kind())
        ? next.withMeaning(to.withInterval(from.intervalSeconds()), next.scale())
        : next;
  }

  /** Gives a sensor the first number, from its own on, that no other has for its variable. */
  private SensorRecord withFreeNumber(SensorRecord sensor) {
    Set<Column> taken =
        Stream.concat(
                rows.stream()
                    .filter(row -> !row.period().intersect(period).isEmpty())
                    .filter(row -> corrections.stream().noneMatch(one -> isOf(row, one)))
                    .map(SensorList.Row::sensor),
                corrections.stream().filter(one -> !unnumbered.contains(one)).map(Correction::next))
            .filter(other -> !other.hasHeadingOf(sensor))
            .flatMap(other -> Stream.ofNullable(other.column()))
            .map(ChangePlan::instrument)
            .collect(Collectors.toSet());
    Column column = Objects.requireNonNull(sensor.untimed());
    while (taken.contains(instrument(column))) {
      column = column.withSensor(column.sensor() + 1);
    }
    return sensor.withMeaning(column, sensor.scale());
  }

  private static Column instrument(Column column) {
    return column.withUnit("").withInterval(0);
  }

  /** Refuses a column that another heading of the table has, and warns of one that it shares. */
  private void check(Correction correction) {
    SensorRecord next = correction.next();
    List<SensorRecord> before =
        rows.stream().filter(row -> isOf(row, correction)).map(SensorList.Row::sensor).toList();
    for (SensorList.Row row : rows) {
      if (isOf(row, correction)
          || row.period().intersect(period).isEmpty()
          || row.table() == null) {
        continue;
      }
      SensorRecord other =
          corrections.stream()
              .filter(one -> isOf(row, one))
              .map(Correction::next)
              .findFirst()
              .orElse(row.sensor());
      Column column = next.column();
      Column taken = other.column();
      if (row.table().id().equals(correction.table().id())
          && column != null
          && taken != null
          && column.withUnit("").equals(taken.withUnit(""))) {
        throw ApiException.invalid(
            ChangeCode.SENSORS_WOULD_BE_EQUAL.of(
                ColumnText.sensor(next.heading()),
                ColumnText.sensor(other.heading()),
                ColumnText.everyday(column),
                ColumnText.label(column.withSensor(column.sensor() + 1).withInterval(0))));
      }
      if (other.equals(row.sensor())
          && taken != null
          && before.stream().anyMatch(one -> taken.equals(one.column()))) {
        if (other.hasHeadingOf(next)) {
          warnings.add(
              ChangeCode.COLUMN_IS_SHARED.of(
                  ColumnText.sensor(other.heading()), ColumnText.sensor(next.heading())));
        } else {
          shared.add(taken);
        }
      }
    }
  }

  private static boolean isOf(SensorList.Row row, Correction correction) {
    return row.sensor().hasHeadingOf(correction.next())
        && (row.table() == null || row.table().id().equals(correction.table().id()));
  }
}
