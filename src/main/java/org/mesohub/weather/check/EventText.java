package org.mesohub.weather.check;

import java.time.Instant;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Column;
import org.mesohub.observation.Trace;
import org.mesohub.observation.Units;
import org.mesohub.observation.Wording;
import org.mesohub.observation.notice.Argument;
import org.mesohub.observation.notice.FindingCode;
import org.mesohub.observation.notice.Notice;

/** Describes a group of findings to the person who looks after the station. */
record EventText(FindingGroup group, Event.Context station) {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("EEE d MMM uuuu HH:mm", Locale.US);
  private static final DateTimeFormatter ZONE = DateTimeFormatter.ofPattern(" z", Locale.US);

  Event event() {
    Notice notice = notice();
    String text = notice.text();
    return new Event(
        List.copyOf(group.findings),
        isOngoing(),
        Character.toUpperCase(text.charAt(0)) + text.substring(1),
        notice);
  }

  private boolean isOngoing() {
    long since = station.lastMicros() - group.to;
    return switch (group.cause.check()) {
      case SPIKE, STEP -> false;
      // These are reported only if they last until the end of the checked rows.
      case STOPPED, BATTERY -> station.checked().contains(station.lastMicros());
      // These compare whole days, so the day in progress may be undecided.
      case OFFSET, LEVEL, DRY_GAUGE, WET_GAUGE -> since <= 30 * CheckedSeries.HOUR;
      default -> since <= 0;
    };
  }

  private Notice notice() {
    Finding cause = group.cause;
    Column column = cause.column();
    String subject = subject();
    String label = Wording.label(column);
    Notice value =
        subject.equals(label)
            ? FindingCode.MEASURED.of(value(cause.value()))
            : FindingCode.MEASURED_BY.of(label, value(cause.value()));
    boolean compared = !Double.isNaN(cause.expected());
    Notice versus = compared ? FindingCode.EXPECTED.of(value, value(cause.expected())) : value;
    double error = cause.value() - cause.expected();
    String side = error > 0 ? "high" : "low";
    FindingCode offset = error > 0 ? FindingCode.TOO_HIGH : FindingCode.TOO_LOW;
    String gauge = "rain gauge" + (column.sensor() == 0 ? "" : " " + (column.sensor() + 1));
    double last = group.latest.getOrDefault(column, cause).value();
    boolean moved = group.first < group.from && last != cause.value();
    if (cause.isOfPair()) {
      FindingCode departs =
          error > 0 ? FindingCode.ABOVE_OTHER_SENSOR : FindingCode.BELOW_OTHER_SENSOR;
      return cause.check() == Check.OFFSET
          ? phrase(
              subject + " unlike another sensor of the station",
              departs.of(difference(Math.abs(error))))
          : phrase(
              gauge + " may be blocked",
              FindingCode.BESIDE_OTHER_GAUGE.of(value, value(cause.expected())));
    }
    return switch (cause.check()) {
      case PERSISTENCE ->
          phrase(
              Gauges.VARIABLES.contains(column.variable()) ? gauge + " stuck" : subject + " frozen",
              moved ? FindingCode.FIRST_AND_LAST.of(value, value(last)) : value);
      case RANGE ->
          phrase(
              cause.isOfOwnRange() ? subject + " outside its limits" : "impossible " + subject,
              value);
      case SPIKE -> phrase("spike in " + subject, versus);
      case STEP ->
          Gauges.VARIABLES.contains(column.variable())
              ? phrase("doubtful step of the " + gauge, value)
              : phrase("jump in " + subject, FindingCode.JUMP.of(value, value(cause.next())));
      case CONSISTENCY ->
          phrase(subject + " too " + side + " for the station's other values", value);
      case CLIMATE -> phrase(subject + " unusually " + side + " for the month", value);
      case NEIGHBOURS -> phrase(subject + " unlike nearby stations", versus);
      case OFFSET, LEVEL ->
          phrase(
              subject + " unlike nearby stations",
              compared ? offset.of(label, difference(Math.abs(error))) : null);
      case DRY_GAUGE -> phrase(gauge + " may be blocked", versus);
      case STOPPED -> phrase(subject + " not reported", null);
      case BATTERY ->
          phrase("battery low", cause.evidence().isEmpty() ? null : Notice.note(cause.evidence()));
      case WET_GAUGE ->
          phrase(gauge + " may read too much", cause.neighbours().isEmpty() ? value : versus);
    };
  }

  /** A value of the column that caused the event. */
  private Argument value(double value) {
    Column column = group.cause.column();
    String text = Wording.value(column, value);
    if (Trace.is(column, value)) {
      return new Argument.Text(text);
    }
    String unit = Wording.shownUnit(column);
    return new Argument.Quantity(
        Units.convert(value, column.unit(), unit), unit, column.variable(), false, text);
  }

  private Argument difference(double difference) {
    Column column = group.cause.column();
    String unit = Wording.shownUnit(column);
    Units.Conversion conversion = Units.conversion(column.unit(), unit);
    double shown = conversion.apply(difference) - conversion.apply(0);
    return new Argument.Quantity(
        shown, unit, column.variable(), true, Wording.rounded(shown, unit));
  }

  /** Names each sensor once. */
  private String subject() {
    var labels = new LinkedHashMap<List<?>, String>();
    var sensors = new HashSet<String>();
    for (Column one : group.latest.keySet()) {
      String sensor = FindingGroup.instrument(one.variable());
      sensors.add(sensor);
      labels.putIfAbsent(List.of(sensor, one.level(), one.sensor()), Wording.label(one));
    }
    boolean all =
        sensors.size() > 2
            && group.cause.check() == Check.PERSISTENCE
            && station.variables().stream()
                .filter(Limits.BY_VARIABLE::containsKey)
                .map(FindingGroup::instrument)
                .allMatch(sensors::contains);
    var names = new ArrayList<>(labels.values());
    String last = names.removeLast();
    return all ? "all sensors" : names.isEmpty() ? last : String.join(", ", names) + " and " + last;
  }

  private Notice phrase(String fault, @Nullable Notice evidence) {
    long times =
        group.findings.stream()
            .filter(one ->
                one.check() == group.cause.check() && one.column().equals(group.cause.column()))
            .count();
    boolean recurs = group.first < group.from;
    String since =
        recurs
            ? " repeatedly since "
                + TIME.format(local(group.first))
                + (isOngoing() ? ", and again " : ", last ")
            : " ";
    String dated = fault + since + period();
    if (evidence == null) {
      return FindingCode.FINDING.of(dated);
    }
    return FindingCode.FINDING_WITH_EVIDENCE.of(
        dated, times > 1 && !recurs ? FindingCode.FIRST_OF_SEVERAL.of(times, evidence) : evidence);
  }

  private String period() {
    ZonedDateTime from = local(group.from);
    ZonedDateTime to = local(group.to);
    String zone = ZONE.format(isOngoing() ? from : to).replaceFirst(" Z$", " UTC");
    if (from.equals(to)) {
      return "on " + TIME.format(from) + zone;
    }
    boolean lasts = group.cause.check() != Check.SPIKE && group.cause.check() != Check.STEP;
    String earlier =
        lasts && group.from - FindingGroup.GAP_MAX < station.checked().fromMicros()
            ? " or earlier"
            : "";
    String later =
        lasts && group.to + FindingGroup.GAP_MAX >= station.checked().toMicros() ? " or later" : "";
    return isOngoing()
        ? "since " + TIME.format(from) + zone + earlier
        : "from " + TIME.format(from) + earlier + " to " + TIME.format(to) + zone + later;
  }

  private ZonedDateTime local(long micros) {
    return Instant.ofEpochMilli(micros / 1_000).atZone(station.zone());
  }
}
