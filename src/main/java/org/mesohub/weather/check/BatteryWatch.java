package org.mesohub.weather.check;

import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Column;
import org.mesohub.observation.Day;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.Wording;

/**
 * Finds out from the readings of a column, in time order, whether a battery is low at their end.
 */
final class BatteryWatch {
  /**
   * A kind of battery, recognized by its highest voltage, and the voltage below which it is low.
   */
  private record Kind(double peakMin, double peakMax, double low) {}

  private static final List<Kind> KINDS =
      List.of(
          new Kind(1.4, 1.9, 1.15), // one alkaline cell
          new Kind(2.7, 3.5, 2.4), // two alkaline cells, or one of lithium
          new Kind(3.5, 3.9, 3), // lithium thionyl chloride
          new Kind(3.9, 4.9, 3.4), // lithium-ion, or three alkaline cells
          new Kind(10, 16, 11.5), // lead-acid
          new Kind(22, 32, 23));

  private static final double LOW_PERCENT = 15;

  // Indicators of rtl_433, Ambient, Ecowitt and weewx. The meaning of batt1 depends on the maker.
  private static final Pattern LOW_AT_0 = Pattern.compile("(?i)battery_ok|battout");
  private static final Pattern LOW_AT_1 =
      Pattern.compile("(?i)wh(2[456]|65)batt|low_?batt(ery)?|batt(ery)?_?low|[a-z]+BatteryStatus");
  private static final Pattern VOLTS = Pattern.compile("(?i).*volt.*|batt?_?v(_.*)?|v_?bat.*");

  /**
   * Earlier low readings count from this number on, since a transmission can cause a single one.
   */
  private static final int READINGS_MIN = 3;

  private final Column column;
  private final double voltsPerUnit;
  private final double lowIndicator;
  private double previousVolts;
  private double peakVolts;
  private boolean wasCharged;
  private boolean isLow;
  private long readings;
  private long from;
  private long to;
  private double lowest;

  BatteryWatch(Column column) {
    this.column = column;
    String name = column.variable();
    String unit = column.unit().isEmpty() && VOLTS.matcher(name).matches() ? "V" : column.unit();
    voltsPerUnit = unit.equals("V") ? 1 : unit.equals("mV") ? 1e-3 : 0;
    lowIndicator =
        LOW_AT_0.matcher(name).matches() ? 0 : LOW_AT_1.matcher(name).matches() ? 1 : Double.NaN;
  }

  void add(long time, double value) {
    double volts = value * voltsPerUnit;
    // A single wrong reading must not decide the kind.
    peakVolts = Math.max(peakVolts, Math.min(volts, previousVolts));
    previousVolts = volts;
    wasCharged |= value > 0; // a device without a battery may always report 0 %
    isLow =
        value == lowIndicator
            || (column.unit().equals("%") && wasCharged && value >= 0 && value < LOW_PERCENT)
            || isLow(volts);
    if (isLow) {
      from = readings == 0 ? time : from;
      lowest = readings++ == 0 ? value : Math.min(lowest, value);
      to = time;
    } else if (time - to > Day.MICROS) {
      readings = 0; // a solar panel hides a weak battery until the night
    }
  }

  /** A device that has only ever reported zero has no battery, and so no kind. */
  private boolean isLow(double volts) {
    double peak = peakVolts > 0 ? peakVolts : volts;
    return volts >= 0
        && KINDS.stream()
            .anyMatch(kind -> peak >= kind.peakMin && peak < kind.peakMax && volts < kind.low);
  }

  @Nullable Finding finding(StationKey station) {
    if (!isLow && readings < READINGS_MIN) {
      return null;
    }
    String evidence =
        column.variable()
            + (lowest == lowIndicator
                ? " signals it"
                : " down to " + Wording.value(column, lowest));
    return new Finding(
        station,
        column,
        Check.BATTERY,
        from,
        to,
        readings,
        lowest,
        Double.NaN,
        Double.NaN,
        List.of(),
        evidence,
        null);
  }
}
