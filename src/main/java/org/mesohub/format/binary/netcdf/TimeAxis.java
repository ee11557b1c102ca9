package org.mesohub.format.binary.netcdf;

import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.FormatException;
import org.mesohub.format.binary.netcdf.Header.Variable;
import org.mesohub.format.table.time.CfTimeUnits;
import org.mesohub.format.text.FieldText;

/** The meaning of a variable with units such as "seconds since 1970-01-01" (CF 4.4). */
record TimeAxis(long originMicros, double microsPerUnit) {
  private static final double MICROS_PER_SECOND = 1e6;

  static boolean isTime(Variable variable) {
    String units = variable.text("units");
    return variable.type() != Header.Type.CHAR && units.matches("(?s)\\w+[ {]since .*");
  }

  /** The time coordinate of a file; null if it has none. */
  static @Nullable Variable find(Header header) {
    Variable named = header.variable("time");
    if (named != null && isTime(named)) {
      return named;
    }
    List<Variable> times = header.variables().stream().filter(TimeAxis::isTime).toList();
    List<Predicate<Variable>> signs =
        List.of(
            v -> v.text("standard_name").equals("time") || v.text("axis").equals("T"),
            v -> v.shape().size() == 1 && v.shape().get(0).name().equals(v.name()),
            v -> times.size() == 1);
    return signs.stream().flatMap(sign -> times.stream().filter(sign)).findFirst().orElse(null);
  }

  static Variable require(Header header) {
    Variable time = find(header);
    if (time == null) {
      throw new FormatException(
          "the netCDF file has no time coordinate in its root group; give one units such as 'seconds since 1970-01-01' and the standard_name time");
    }
    return time;
  }

  static TimeAxis of(Variable variable) {
    var units =
        CfTimeUnits.parse(
            variable.text("units"),
            variable.text("calendar"),
            attribute -> unsupported(variable, attribute));
    return new TimeAxis(units.originMicros(), units.microsPerUnit());
  }

  /**
   * The instant of a value, microseconds since 1970. Fractions of minutes, hours and days are
   * rounded to the millisecond, because binary numbers cannot hold them exactly.
   */
  long micros(double value) {
    double whole = Math.floor(value);
    double step = microsPerUnit > MICROS_PER_SECOND ? 1_000 : 1;
    double fraction = Math.rint((value - whole) * microsPerUnit / step) * step;
    // Far outside of any calendar, and far from an overflow.
    double bounded = Math.clamp(whole * microsPerUnit + fraction, -1e18, 1e18);
    return originMicros + Math.round(bounded);
  }

  private static FormatException unsupported(Variable variable, String attribute) {
    return new FormatException(
        "the netCDF variable %s has the unsupported %s %s; write it in seconds since 1970-01-01 of the standard calendar"
            .formatted(
                FieldText.quote(variable.name()),
                attribute,
                FieldText.quote(variable.text(attribute))));
  }
}
