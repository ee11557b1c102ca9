package org.mesohub.http.wire.mesonet;

import com.fasterxml.jackson.core.JsonGenerator;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.JsonText;
import org.mesohub.format.JsonText.Members;
import org.mesohub.http.wire.Params;
import org.mesohub.http.wire.Site;
import org.mesohub.http.wire.mesonet.Checks.Check;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.TimeRange;
import org.mesohub.weather.check.Finding;
import org.mesohub.weather.check.SingleStation;

/**
 * The spans in which a sensor failed a check.
 *
 * @param inside whether a span must begin in the range, and not merely overlap it
 */
record QcSegments(TimeRange range, Set<Check> flags, boolean inside) implements Product.OfRows {
  /** From the first to the last value that failed. */
  private record Segment(Check flag, long start, long end) {}

  static QcSegments parse(Params params, long nowMicros) {
    Products.refuseGiven(params, "segments are chosen by qc_checks alone", "qc", "qc_remove_data");
    Set<Check> flags = Checks.named(params, "all");
    return new QcSegments(MesonetRequest.series(params, nowMicros), flags, params.isOn("inside"));
  }

  /** Longer than any value may stay unchanged. */
  @Override
  public long marginMicros() {
    return 3 * Times.DAY;
  }

  @Override
  public @Nullable String members(MesonetRequest request, Site site, StationColumns series) {
    var found = new ArrayList<Members>();
    TimeRange read = request.inputRange();
    List<Finding> findings = findings(site, series);
    for (int i : StationJson.present(series)) {
      Sensor sensor = series.sensors.get(i);
      long first = series.time[series.nearest(i, read.fromMicros())];
      long last = series.time[series.nearest(i, read.toMicros())];
      for (Segment segment : segments(findings, series, i)) {
        boolean isTruncated =
            (segment.start == first && site.firstMicros() < read.fromMicros())
                || (segment.end == last && site.lastMicros() >= read.toMicros());
        found.add(json -> {
          json.writeStringField("sensor", sensor.name() + "_qc_" + sensor.number());
          json.writeFieldName("qc_flag");
          json.writeNumber(segment.flag.id);
          json.writeStringField("start", request.times().text(segment.start, site));
          json.writeStringField("end", request.times().text(segment.end, site));
          json.writeBooleanField("is_open", segment.end == last);
          json.writeBooleanField("is_truncated", isTruncated);
        });
      }
    }
    return found.isEmpty() ? null : JsonText.members(json -> json.writeObjectField("QC", found));
  }

  /** Calms explain a resting vane. */
  @Override
  public Inputs.Kind inputs() {
    return Inputs.Kind.SPEEDS;
  }

  /** Runs the checks that need no neighbours on the buffered rows. */
  private static List<Finding> findings(Site site, StationColumns series) {
    var columns = new LinkedHashMap<Column, ColumnVector>();
    for (StationColumns part : List.of(series, series.inputs())) {
      for (int i : StationJson.present(part)) {
        columns.putIfAbsent(
            part.sensors.get(i).column().withUnit(""), part.vector(i, Check.RANGE.bit));
      }
    }
    return columns.isEmpty()
        ? List.of()
        : new SingleStation(series.batch(site, List.copyOf(columns.values()))).check();
  }

  private List<Segment> segments(List<Finding> findings, StationColumns series, int sensor) {
    var segments = new ArrayList<Segment>();
    Check.OF_VALUES.forEach(check -> addRuns(series, sensor, check, segments));
    Column column = series.sensors.get(sensor).column();
    for (Finding one : findings) {
      Check flag =
          switch (one.check()) {
            case PERSISTENCE -> Check.PERSISTENCE;
            case STEP -> Check.RATE;
            default -> null;
          };
      if (flag != null && one.column().withKind(column.kind()).equals(column)) {
        segments.add(new Segment(flag, one.fromMicros(), one.toMicros()));
      }
    }
    return segments.stream()
        .filter(one -> flags.contains(one.flag))
        .filter(
            one -> inside ? range.contains(one.start) : range.overlapsClosed(one.start, one.end))
        .sorted(Comparator.comparingLong(Segment::start))
        .toList();
  }

  private static void addRuns(StationColumns series, int sensor, Check check, List<Segment> out) {
    boolean open = false;
    for (int row = 0; row < series.rows; row++) {
      if ((series.failures(sensor, row) & check.bit) != 0) {
        long start = open ? out.removeLast().start : series.time[row];
        out.add(new Segment(check, start, series.time[row]));
        open = true;
      } else if (series.states[sensor][row] >= 0) {
        open = false;
      }
    }
  }

  @Override
  public String emptyMembers() {
    return "\"QC\":[]";
  }

  @Override
  public void writeLegend(JsonGenerator json) throws IOException {
    QualitySummary.names(json, "QC_SHORTNAMES", flags, flag -> flag.shortName);
    QualitySummary.names(json, "QC_NAMES", flags, flag -> flag.longName);
    QualitySummary.names(json, "QC_SOURCENAMES", flags, flag -> flag.sourceName);
  }
}
