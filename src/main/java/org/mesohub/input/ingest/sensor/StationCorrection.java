package org.mesohub.input.ingest.sensor;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.settings.RecordedTable;
import org.mesohub.format.FieldChanges;
import org.mesohub.format.SensorRecord;
import org.mesohub.observation.Column;
import org.mesohub.observation.FieldMeaning;
import org.mesohub.observation.Meanings;
import org.mesohub.observation.Sensitivity;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.ValueKind;
import org.mesohub.observation.notice.ChangeCode;
import org.mesohub.observation.notice.Notice;
import org.mesohub.storage.segment.Origin;

/**
 * What a correction does to the values of one station, by the meanings that they were read with.
 */
final class StationCorrection {
  /** What happens to a value. */
  sealed interface Outcome {}

  /**
   * @param to null for a value that is withdrawn
   * @param read the factor that the value has
   * @param factor the one that it gets
   * @param meanings those of the moved value
   */
  record Move(
      Column from,
      @Nullable Column to,
      String heading,
      BigDecimal read,
      BigDecimal factor,
      List<FieldMeaning> meanings)
      implements Outcome {
    boolean scales() {
      return read.compareTo(factor) != 0;
    }
  }

  /** Why a value stays. */
  enum Stay implements Outcome {
    IS_RIGHT,
    IS_UNRELATED,
    OTHER_HEADING(
        "were read under another heading, and stay; if they are wrong too, correct that heading"),
    SENDER("come from a console or InfluxDB lines, and stay; correct their field"),
    OWN_FACTOR(
        "were put with a factor of their own, and stay; if that is wrong, put their files again"),
    UNKNOWN_FACTOR(
        "were stored without their factor, as by release 0.5.0, and stay; if they are wrong, put their files again"),
    UNKNOWN_HEADING(ChangeCode.STORED_WITHOUT_HEADING.of()),
    COPY("are copies from another cluster, and stay; correct them there"),
    TEXT("stay, because text and numbers cannot become each other; put their files again");

    /** The warning about such values; null for none. */
    @SuppressWarnings("ImmutableEnumChecker") // a notice is immutable
    final @Nullable Notice doubt;

    Stay() {
      this.doubt = null;
    }

    Stay(String doubt) {
      this(Notice.warning(doubt));
    }

    Stay(Notice doubt) {
      this.doubt = doubt;
    }
  }

  private final ValueCorrector.Job job;
  private final RecordedTable table;
  private final SensorRecord next;
  private final FieldChanges.Change change;
  private final String station;

  /** The readings that no curator chose, in rising precedence. */
  private final List<SensorRecord> history;

  /** Every reading of the heading that the records have. */
  private final List<SensorRecord> recorded;

  /** Those that a value without stored meanings may have. */
  private final List<SensorRecord> ofBareValues;

  /** The periods that it leaves alone. */
  private final List<TimeRange> spared;

  StationCorrection(ValueCorrector.Job job, Correction correction, String station) {
    this.job = job;
    this.table = correction.table();
    this.next = correction.next();
    this.change = new FieldChanges.Change(job.station(), job.period(), next);
    this.station = station;
    this.history =
        table.isField() ? List.of(ofField(table, next)) : table.history(next, List.of(station));
    this.recorded = withHistory(table.given(next, station, false));
    this.ofBareValues = withHistory(table.given(next, station, true));
    this.spared =
        Stream.concat(
                correction.overruled().stream(),
                job.station().isEmpty() ? ownPeriods() : Stream.empty())
            .toList();
  }

  /** A change of the network leaves alone what a station has settled for itself. */
  private Stream<TimeRange> ownPeriods() {
    return Stream.concat(
            table.differences().stream().filter(one -> one.sensor().basis().decides()),
            table.made().stream().map(RecordedTable.Made::change))
        .filter(one -> one.station().equals(station) && one.sensor().hasHeadingOf(next))
        .map(FieldChanges.Change::period);
  }

  /** What a field means without any change. */
  static SensorRecord ofField(RecordedTable table, SensorRecord next) {
    BigDecimal scale =
        table.answered().stream().findFirst().map(SensorRecord::scale).orElse(BigDecimal.ONE);
    Column former = Objects.requireNonNull(next.former());
    return next.withMeaning(former.withInterval(0), scale)
        .withTableSeconds(former.intervalSeconds());
  }

  private List<SensorRecord> withHistory(List<SensorRecord> given) {
    List<Integer> intervals = history.stream().map(SensorRecord::tableSeconds).distinct().toList();
    return Stream.concat(
            history.stream(),
            given.stream().flatMap(one -> intervals.stream().map(one::withTableSeconds)))
        .toList();
  }

  boolean appliesAt(long micros) {
    return spared.stream().noneMatch(period -> period.contains(micros));
  }

  Outcome of(Column column, Origin origin) {
    List<FieldMeaning> stored = origin.meanings().in(column);
    SensorRecord record = last(recorded, column);
    FieldMeaning read =
        origin.meanings().areKnown() ? known(column, stored) : inferred(column, origin);
    if (!table.isField()
        && job.sources().isEmpty()
        && FieldChanges.SENDER_SOURCES.contains(origin.source())) {
      return record == null || agrees(record) ? Stay.IS_UNRELATED : Stay.SENDER;
    }
    if (read == null
        && record != null
        && origin.cluster().isEmpty()
        && changesMark(record)
        && stored.stream().noneMatch(this::isOfAnotherSensor)) {
      return marked(column, record, stored);
    }
    if (read == null) {
      return record == null || agrees(record) || !origin.meanings().areKnown()
          ? Stay.IS_UNRELATED
          : Stay.OTHER_HEADING;
    }
    if (record == null && !(read.isCurated() && hasInterval(column))) {
      return Stay.IS_UNRELATED;
    }
    Column to =
        next.withTableSeconds(record == null ? column.intervalSeconds() : record.tableSeconds())
            .column();
    if (column.equals(to) && read.factor().compareTo(next.scale()) == 0) {
      return Stay.IS_RIGHT;
    }
    if (!origin.meanings().areKnown() && job.sources().isEmpty() && job.shared().contains(column)) {
      return Stay.UNKNOWN_HEADING;
    }
    boolean follows = read.isCurated() || isRecorded(read);
    boolean keepsFactor =
        record != null && !column.equals(to) && record.scale().compareTo(next.scale()) == 0;
    if (!follows && !keepsFactor && to != null) {
      return read.hasFactor() ? Stay.OWN_FACTOR : Stay.UNKNOWN_FACTOR;
    }
    if (!origin.cluster().isEmpty()) {
      return Stay.COPY;
    }
    if (to != null && (to.kind() == ValueKind.TEXT) != (column.kind() == ValueKind.TEXT)) {
      return Stay.TEXT;
    }
    BigDecimal factor = follows ? next.scale() : read.factor();
    return new Move(
        column,
        to,
        next.heading(),
        read.factor(),
        factor,
        to == null
            ? List.of()
            : moved(
                stored,
                read,
                new FieldMeaning(
                    to,
                    next.heading(),
                    next.unitCell(),
                    factor,
                    follows && next.basis() == SensorRecord.Basis.SET)));
  }

  /** Whether it makes a sensor indoor or private, or ends that. */
  private boolean changesMark(SensorRecord record) {
    Column from = record.column();
    Column to = next.column();
    return from != null
        && to != null
        && from.kind() == to.kind()
        && from.unit().equals(to.unit())
        && Sensitivity.of(from.variable()).isMark() != Sensitivity.of(to.variable()).isMark();
  }

  /** Another sensor may have got the column since the mark has freed it. */
  private boolean isOfAnotherSensor(FieldMeaning stored) {
    return stored.isCurated()
        || table.history(List.of(station)).stream()
            .anyMatch(one -> one.heading().equalsIgnoreCase(stored.heading()));
  }

  /**
   * A mark covers all values of its sensor, also those of other headings, which keep their factors.
   */
  private Move marked(Column column, SensorRecord record, List<FieldMeaning> stored) {
    Column to = Objects.requireNonNull(next.withTableSeconds(record.tableSeconds()).column());
    List<FieldMeaning> meanings =
        stored.stream()
            .map(one ->
                new FieldMeaning(to, one.heading(), one.unitCell(), one.factor(), one.isCurated()))
            .toList();
    return new Move(column, to, next.heading(), BigDecimal.ONE, BigDecimal.ONE, meanings);
  }

  private boolean agrees(SensorRecord record) {
    return record.scale().compareTo(next.scale()) == 0
        && Objects.equals(record.column(), next.withTableSeconds(record.tableSeconds()).column());
  }

  private static @Nullable SensorRecord last(List<SensorRecord> readings, Column column) {
    return readings.stream()
        .filter(one -> column.equals(one.column()))
        .reduce((earlier, later) -> later)
        .orElse(null);
  }

  /** Another table may have the same heading for another interval. */
  private boolean hasInterval(Column column) {
    return history.stream().anyMatch(one -> one.tableSeconds() == column.intervalSeconds());
  }

  /** Whether a put has read the heading as a record says, also one of a station that was joined. */
  private boolean isRecorded(FieldMeaning read) {
    return Stream.concat(
            recorded.stream(), table.history(List.of(station)).stream().filter(next::hasHeadingOf))
        .anyMatch(
            one -> read.column().equals(one.column()) && one.scale().compareTo(read.factor()) == 0);
  }

  /** The stored meaning that the change is about; null for none. */
  private @Nullable FieldMeaning known(Column column, List<FieldMeaning> stored) {
    for (FieldMeaning one : stored) {
      if (table.isField()
          ? change.names(one.heading()) || change.qualifies(one)
          : (change.names(one.heading())
                  || (last(recorded, column) != null && change.fits(one.heading())))
              && next.unitCell().equalsIgnoreCase(one.unitCell())) {
        return one;
      }
    }
    return change.isOfColumn() && column.equals(next.former())
        ? new FieldMeaning(column, next.heading(), "", BigDecimal.ONE, true)
        : null;
  }

  /** A value without stored meanings has a known factor only if the records allow no other. */
  private @Nullable FieldMeaning inferred(Column column, Origin origin) {
    SensorRecord record = last(ofBareValues, column);
    if (record == null) {
      return null;
    }
    boolean isCertain =
        !origin.meanings().equals(Meanings.LOST)
            && ofBareValues.stream()
                .noneMatch(one ->
                    column.equals(one.column()) && one.scale().compareTo(record.scale()) != 0)
            && !table.hadOwnFactor(station, record.heading(), origin.source())
            && !table.joinsDifferentRecords(station);
    return new FieldMeaning(
        column,
        next.heading(),
        next.unitCell(),
        isCertain ? record.scale() : FieldMeaning.UNKNOWN_FACTOR,
        false);
  }

  /**
   * Under a change of its column a value keeps its heading, as a new value does; see {@link
   * FieldChanges#meanings}.
   */
  private List<FieldMeaning> moved(
      List<FieldMeaning> stored, FieldMeaning read, FieldMeaning changed) {
    List<FieldMeaning> all = new ArrayList<>(List.of(changed));
    for (FieldMeaning one : stored) {
      if (change.isOfColumn() && !one.hasHeadingOf(read)) {
        BigDecimal factor =
            read.hasFactor()
                ? one.factor()
                    .multiply(changed.factor())
                    .divide(read.factor(), MathContext.DECIMAL64)
                : one.factor();
        all.add(
            new FieldMeaning(
                changed.column(), one.heading(), one.unitCell(), factor, changed.isCurated()));
      }
    }
    return all;
  }
}
