package org.mesohub.cli.station;

import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.Wording;
import org.mesohub.observation.rules.Target;
import org.mesohub.observation.station.Approval;
import org.mesohub.observation.station.Change;
import org.mesohub.observation.station.Description.Field;
import org.mesohub.observation.station.Edit;
import org.mesohub.observation.station.Shift;

/**
 * Describes edits, with their times in one zone.
 *
 * @param labelled whether variables and units have their everyday names
 */
record EditText(ZoneId zone, boolean labelled) {
  EditText(ZoneId zone) {
    this(zone, false);
  }

  /** The variable of a rule or a sensor. A level, sensor or interval stays as it was typed. */
  String variable(String target) {
    String id = target.replaceFirst("[@#/].*", "");
    return labelled ? Wording.label(id) + target.substring(id.length()) : target;
  }

  /** For a {@link Change.Rule#effect}, whose last word may be a unit. */
  String effect(String effect) {
    int last = effect.lastIndexOf(' ') + 1;
    return labelled ? effect.substring(0, last) + Wording.symbol(effect.substring(last)) : effect;
  }

  /** The name of a field in output and in {@code --clear}. */
  static String name(Field field) {
    return field == Field.ELEVATION ? "elevation_m" : field.name().toLowerCase(Locale.ROOT);
  }

  /** The station, the change and the period. */
  String of(Edit edit) {
    Change change = edit.change();
    if (change instanceof Change.Withdraw withdraw) {
      return "withdrawal of " + withdraw.target();
    }
    String lead = edit.station() + ": ";
    if (change instanceof Change.Rename rename) {
      return lead + "renamed to " + rename.id();
    }
    if (change instanceof Change.Release release) {
      return lead + "id released from " + time(release.fromMicros()) + " on";
    }
    if (change instanceof Change.Remove) {
      return lead + "records removed";
    }
    TimeRange period = edit.period();
    if (edit.bindsPuts()) {
      return lead
          + Shift.of(edit).map(shift -> "rows shifted by " + shift.amount()).orElse(Approval.FINAL)
          + ", "
          + period(period);
    }
    if (change instanceof Change.Note note) {
      return "%s%snote '%s', %s"
          .formatted(
              lead,
              edit.isPublic() ? "public " : "",
              note.text(),
              hasStart(period) && !hasEnd(period)
                  ? "dated " + time(period.fromMicros())
                  : period(period));
    }
    return lead
        + what(change, period)
        + ", "
        + (change instanceof Change.Estimate one
            ? Target.of(one).beforeTime() + time(period.fromMicros())
            : period(period))
        + (edit.isPublic() ? ", with a public reason" : "");
  }

  private String what(Change change, TimeRange period) {
    if (change instanceof Change.Describe describe) {
      return fields(describe);
    }
    if (change instanceof Change.Sensor sensor) {
      String device = device(sensor);
      return "sensor of "
          + variable(sensor.variable())
          + (device.isEmpty() ? " removed" : ": " + device);
    }
    var rule = (Change.Rule) change;
    return variable(rule.variable())
        + switch (rule) {
          case Change.Flag _ -> " flagged ";
          case Change.Adjust _ -> " adjusted: ";
          case Change.Estimate _ -> " estimated as ";
        }
        + effect(rule.effect(period));
  }

  private static String fields(Change.Describe describe) {
    var parts = new ArrayList<String>();
    for (Field field : Field.values()) {
      String value = describe.values().get(field);
      if (!value.isEmpty() || describe.cleared().contains(field)) {
        parts.add(assignment(name(field), value));
      }
    }
    for (Map<String, String> entries : List.of(describe.identifiers(), describe.attributes())) {
      new TreeMap<>(entries).forEach((name, value) -> parts.add(assignment(name, value)));
    }
    return parts.isEmpty() ? "listed" : String.join(", ", parts);
  }

  private static String assignment(String name, String value) {
    return name + (value.isEmpty() ? " cleared" : " = " + value);
  }

  /** {@code HMP155, serial K123, at 2 m}; empty for a removal. */
  static String device(Change.Sensor sensor) {
    var parts = new StringJoiner(", ");
    if (!sensor.model().isEmpty()) {
      parts.add(sensor.model());
    }
    if (!sensor.serial().isEmpty()) {
      parts.add("serial " + sensor.serial());
    }
    if (!sensor.height().isEmpty()) {
      parts.add("at " + sensor.height() + " m");
    }
    return parts.toString();
  }

  static boolean hasStart(TimeRange period) {
    return period.fromMicros() > TimeRange.TIME_MIN_MICROS;
  }

  static boolean hasEnd(TimeRange period) {
    return period.toMicros() < TimeRange.TIME_END_MICROS;
  }

  String period(TimeRange period) {
    if (!hasStart(period)) {
      return hasEnd(period) ? "before " + time(period.toMicros()) : "at all times";
    }
    return hasEnd(period)
        ? "from %s to %s (end excluded)"
            .formatted(clock(period.fromMicros()), time(period.toMicros()))
        : "from " + time(period.fromMicros()) + " on";
  }

  String time(long micros) {
    return clock(micros) + " " + (zone.equals(ZoneOffset.UTC) ? "UTC" : zone.getId());
  }

  private String clock(long micros) {
    return Instant.EPOCH
        .plus(micros, ChronoUnit.MICROS)
        .atZone(zone)
        .toLocalDateTime()
        .toString()
        .replace('T', ' ');
  }
}
