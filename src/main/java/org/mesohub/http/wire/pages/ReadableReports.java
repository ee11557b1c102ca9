package org.mesohub.http.wire.pages;

import java.time.ZoneId;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.mesohub.format.ByteBuilder;
import org.mesohub.http.wire.Params;
import org.mesohub.http.wire.statistics.StatisticsParams;
import org.mesohub.http.wire.table.Cells;
import org.mesohub.http.wire.table.OutputFormat;
import org.mesohub.http.wire.table.RowReader;
import org.mesohub.http.wire.table.Rows;
import org.mesohub.http.wire.table.TableWriter;
import org.mesohub.observation.Column;
import org.mesohub.observation.DisplayUnits;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.PlainNames;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.Trace;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.observation.Wording;
import org.mesohub.storage.scan.InvalidQueryException;
import org.mesohub.storage.scan.Quality;
import org.mesohub.storage.scan.Query;
import org.mesohub.weather.statistics.RequestZone;

/**
 * Reports as a file for people, with a column for each sensor that has a value. The rows are read
 * twice: a {@link Survey} finds those columns, and a {@link Sheet} writes them.
 */
public final class ReadableReports {
  private final FileZones zones;
  private final DisplayUnits units;
  private final Set<String> variables;
  private final Query query;

  /** Dates begin at the midnight of each station. */
  private final Function<ZoneId, TimeRange> ranges;

  public ReadableReports(Params params, FileZones zones, long nowMicros) {
    this.zones = zones;
    this.units = FieldRequest.units(params);
    this.variables = Set.copyOf(params.list("var"));
    if (variables.isEmpty()) {
      throw new InvalidQueryException("var: is missing; name a variable such as air_temperature");
    }
    String from = params.get("from");
    String to = params.get("to");
    var byZone = new HashMap<ZoneId, TimeRange>();
    this.ranges =
        zone ->
            byZone.computeIfAbsent(
                zone,
                absent ->
                    new TimeRange(
                        from.isEmpty()
                            ? TimeRange.TIME_MIN_MICROS
                            : RequestZone.bound("from", from, zone, nowMicros),
                        to.isEmpty()
                            ? TimeRange.TIME_END_MICROS
                            : RequestZone.bound("to", to, zone, nowMicros)));
    TimeRange widest = RequestZone.widest(from, to, nowMicros).intersect(TimeRange.ALL);
    TimeRange read =
        new TimeRange(widest.fromMicros(), widest.toMicros() + 1).intersect(TimeRange.ALL);
    // Other clusters refuse the name of a variable that only files here know.
    boolean areKnown =
        variables.stream().allMatch(id -> VariableDictionary.variable(id).isPresent());
    this.query =
        Query.builder(StatisticsParams.selection(params).withRange(read))
            .variables(areKnown ? params.list("var") : List.of())
            .quality(
                params.choice("qc", "remove", "keep").equals("keep")
                    ? Quality.KEEP
                    : Quality.REMOVE)
            .build();
  }

  public Query query() {
    return query;
  }

  /** As in totals and in a station's table, rain of up to an hour counts before its time. */
  private boolean isInRange(Column sensor, ObservationBatch batch, int row) {
    int interval = sensor.intervalSeconds();
    boolean endsThen =
        sensor.variable().equals(PlainNames.PRECIPITATION) && interval > 0 && interval <= 3_600;
    return ranges
        .apply(zones.of(batch.stationAt(row)))
        .contains(batch.timeMicros()[row] - (endsThen ? 1 : 0));
  }

  /** Finds the sensors that have a value. Used by one thread at a time. */
  public final class Survey {
    private final List<Column> sensors;
    private final RowReader reader;
    private final BitSet found = new BitSet();

    /**
     * @param answer the columns of the read
     */
    public Survey(List<Column> answer) {
      List<Column> wanted =
          answer.stream()
              .filter(one ->
                  variables.contains(one.variable())
                      || variables.contains(PlainNames.plainVariable(one.variable())))
              .toList();
      this.sensors = Quantities.withPositions(wanted, units);
      this.reader = RowReader.ofSensors(sensors, answer);
    }

    /** Takes rows, and returns whether further ones can add nothing. */
    public boolean add(ObservationBatch batch) {
      List<Cells> cells = reader.read(batch).cells();
      for (int at = found.nextClearBit(0); at < sensors.size(); at = found.nextClearBit(at + 1)) {
        Cells values = cells.get(at);
        Column sensor = sensors.get(at);
        found.set(
            at,
            IntStream.range(0, batch.rows())
                .anyMatch(row -> values.has(row) && isInRange(sensor, batch, row)));
      }
      return found.cardinality() == sensors.size();
    }

    public List<Column> found() {
      return found.stream().mapToObj(sensors::get).toList();
    }
  }

  /** Writes the rows that have a value. Used by one thread at a time. */
  public final class Sheet {
    private final List<Column> sensors;
    private final RowReader reader;
    private final TableWriter writer;

    /**
     * Writes the headings.
     *
     * @param answer the columns of the read
     */
    public Sheet(List<Column> sensors, List<Column> answer, OutputFormat format, ByteBuilder out) {
      this.sensors = sensors;
      this.reader = RowReader.ofSensors(sensors, answer);
      var file = new ReadableFile();
      zones.addHeadings(file, List.of("Time"));
      sensors.forEach(sensor -> file.add(Wording.caption(sensor)));
      this.writer = file.writer(format);
      writer.head(out);
    }

    public void add(ObservationBatch batch, ByteBuilder out) {
      List<Cells> values = reader.read(batch).cells();
      int count = batch.rows();
      var cells = new ArrayList<Cells>();
      cells.add(Cells.texts(count, row -> batch.stationAt(row).network()));
      cells.add(Cells.texts(count, row -> batch.stationAt(row).station()));
      cells.addAll(
          zones.cells(count, row -> zones.of(batch.stationAt(row)), List.of(batch.timeMicros())));
      cells.addAll(values);
      var all = new Rows(count, cells);
      var plain = new int[count];
      int pending = 0;
      for (int row = 0; row < count; row++) {
        boolean hasValue = false;
        boolean isPlain = true;
        for (int at = 0; at < sensors.size(); at++) {
          if (values.get(at).has(row)) {
            boolean counts = isInRange(sensors.get(at), batch, row);
            hasValue |= counts;
            isPlain &= counts && !Trace.is(sensors.get(at), values.get(at).number(row));
          }
        }
        if (hasValue && isPlain) {
          plain[pending++] = row;
        } else if (hasValue) {
          writer.rows(all.gather(plain, pending), out);
          pending = 0;
          writer.rows(special(all, batch, row), out);
        }
      }
      writer.rows(all.gather(plain, pending), out);
    }

    /** One row with {@code T} for the code of a trace, and without the values of other periods. */
    private Rows special(Rows all, ObservationBatch batch, int row) {
      var cells = new ArrayList<>(all.gather(new int[] {row}, 1).cells());
      int first = cells.size() - sensors.size();
      for (int at = 0; at < sensors.size(); at++) {
        if (!isInRange(sensors.get(at), batch, row)) {
          cells.set(first + at, Cells.texts(1, any -> ""));
        } else if (Trace.is(sensors.get(at), cells.get(first + at).number(0))) {
          cells.set(first + at, Cells.texts(1, any -> "T"));
        }
      }
      return new Rows(1, cells);
    }

    public void finish(ByteBuilder out, Map<String, String> notes) {
      writer.tail(out, notes);
    }
  }
}
