package org.mesohub.http.wire.mesonet;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.http.wire.Site;
import org.mesohub.observation.Calms;
import org.mesohub.observation.CellState;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.Units;
import org.mesohub.observation.ValueKind;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.storage.scan.AnswerBatch;
import org.mesohub.storage.scan.GaugeRules;
import org.mesohub.storage.scan.aggregate.RunBounds;
import org.mesohub.storage.segment.Origin;
import org.mesohub.weather.statistics.precipitation.Reports;

/**
 * The columns of one result that are buffered only to compute others. They follow the requested
 * sensors in a {@link StationColumns}, so that quality control and {@code hfmetars} apply to them
 * too.
 */
final class Inputs {
  /** What a product needs. */
  enum Kind {
    NONE,
    /** Each kind of report in millimetres, with the dry hours that METAR texts imply. */
    PRECIPITATION,
    /** The speeds that identify calms. */
    SPEEDS,
    /** When each version of a row was committed. */
    ARRIVAL
  }

  static final List<String> PRECIPITATION_VARIABLES =
      Stream.concat(Reports.VARIABLES.stream(), Stream.of(Reports.METAR, Reports.FLAGS)).toList();

  private static final Column ARRIVAL = Column.decimal("arrival_micros", 0, "");

  private final Kind kind;
  private final List<Sensor> sensors;
  private final int productCount;

  private final @Nullable Reports reports;
  private final int rulesPosition;

  Inputs(MesonetRequest request, List<Column> header, List<Sensor> requested) {
    kind = request.product().inputs();
    rulesPosition = kind == Kind.PRECIPITATION ? header.indexOf(GaugeRules.COLUMN) : -1;
    reports =
        kind == Kind.PRECIPITATION
            ? new Reports(header, column -> Reports.VARIABLES.contains(column.variable()))
            : null;
    var columns = new ArrayList<Column>();
    if (reports != null) {
      reports.kinds().forEach(column -> columns.add(decimal(column, "mm")));
    } else if (kind == Kind.ARRIVAL) {
      columns.add(ARRIVAL);
    } else if (kind == Kind.SPEEDS) {
      List<String> speeds = speeds(requested.stream().map(one -> one.column().variable()));
      header.stream()
          .filter(column -> speeds.contains(column.variable()))
          .map(column -> decimal(column, "m/s"))
          .distinct()
          .forEach(columns::add);
    }
    productCount = columns.size();
    for (String id : DerivedSensors.inputs(request.wanted())) {
      // Conversion rounds, so the stored unit is kept where there is only one.
      String usual = VariableDictionary.variable(id).orElseThrow().unit();
      List<String> stored =
          header.stream()
              .filter(column -> column.variable().equals(id))
              .map(Column::unit)
              .filter(unit -> Units.convertible(unit, usual))
              .distinct()
              .toList();
      if (!stored.isEmpty()) {
        columns.add(Column.decimal(id, 0, stored.size() == 1 ? stored.get(0) : usual));
      }
    }

    sensors = columns.stream().map(one -> new Sensor(Sensor.name(one), 1, false, one)).toList();
  }

  /** The variables that a query must read beside the requested ones. */
  static List<String> variables(MesonetRequest request) {
    var variables = new ArrayList<>(DerivedSensors.inputs(request.wanted()));
    variables.addAll(
        switch (request.product().inputs()) {
          case PRECIPITATION -> PRECIPITATION_VARIABLES;
          case SPEEDS -> speeds(request.wanted().asked().stream());
          case NONE, ARRIVAL -> List.<String>of();
        });

    return variables;
  }

  private static List<String> speeds(Stream<String> variables) {
    return variables.map(Calms::speedOf).filter(id -> !id.isEmpty()).toList();
  }

  private static Column decimal(Column like, String unit) {
    return like.withUnit(unit).withKind(ValueKind.DECIMAL);
  }

  /** Those of the product, then those of derived variables. */
  List<Sensor> sensors() {
    return sensors;
  }

  /** The rows with a last column for the commit time of each version, where it is known. */
  static ObservationBatch withArrival(AnswerBatch batch) {
    ObservationBatch rows = batch.rows();
    int[] origin = Objects.requireNonNull(batch.origin(), "history has origins");
    var states = new byte[rows.rows()];
    var micros = new long[rows.rows()];
    for (int row = 0; row < micros.length; row++) {
      micros[row] = batch.origins().get(origin[row]).originTimeMicros();
      states[row] = micros[row] > Origin.UNKNOWN ? 0 : CellState.MISSING;
    }
    var columns = new ArrayList<>(rows.columns());
    columns.add(new ColumnVector.Decimals(ARRIVAL, micros.length, states, micros));
    return rows.withColumns(columns);
  }

  /** Fills in the inputs that are more than a conversion of the rows that were read. */
  ObservationBatch fill(ObservationBatch cells, ObservationBatch read) {
    var columns = new ArrayList<>(cells.columns());
    int first = columns.size() - sensors.size();
    if (reports != null) {
      reports.read(read);
      for (int i = 0; i < productCount; i++) {
        double[] depths = reports.millimetres(i);
        columns.set(
            first + i, StationColumns.decimals(sensors.get(i).column(), depths, read.rows()));
      }
    } else if (kind == Kind.ARRIVAL) {
      columns.set(first, read.columns().getLast());
    }
    return cells.withColumns(columns);
  }

  /** Whether some rows of the last {@link #fill} have an amount of unknown period in a range. */
  boolean skipsAmounts(int from, int to, TimeRange range) {
    return reports != null && reports.skips(from, to, () -> range);
  }

  /** Gives the rows that were added to a series the rules of their gauge. */
  void addRules(StationColumns series, ObservationBatch read, int from, int to) {
    if (rulesPosition < 0) {
      return;
    }
    var cells = (ColumnVector.Texts) read.columns().get(rulesPosition);
    for (int row = from; row < to; row = RunBounds.end(cells, row, to)) {
      series.setGaugeRules(
          read.timeMicros()[row],
          cells.isPresent(row) ? cells.dictionary()[cells.codes()[row]] : "");
    }
  }

  /** The requested and derived sensors of a complete series, with the product's inputs attached. */
  StationColumns resolve(MesonetRequest request, Site site, StationColumns all) {
    if (sensors.isEmpty()) {
      return all;
    }
    int end = all.sensors.size();
    int first = end - sensors.size();
    StationColumns own = all.slice(first, first + productCount);
    own.gaugeRules = all.gaugeRules;

    if (request.wanted().derived().isEmpty()) {
      return all.slice(0, first).withInputs(own);
    }
    return DerivedSensors.add(
            request, site, all.slice(0, first), all.slice(first + productCount, end))
        .withInputs(own);
  }
}
