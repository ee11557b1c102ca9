package org.mesohub.http.wire.pages;

import java.awt.Color;
import java.util.List;
import org.mesohub.observation.PlainNames;
import org.mesohub.observation.Wording;

/** A plot of a meteogram: what it shows, and how. */
record Panel(String title, Style style, List<Curve> curves) {
  enum Style {
    LINES,
    /** Lines above the zero, with the direction of the wind over them. */
    WIND,
    /** The first curve that there is. */
    ONE_OF,
    /** The same as bars. */
    BARS
  }

  /** A variable of the dictionary. */
  record Curve(String variable, Color colour) {
    String label() {
      return Wording.title(variable);
    }
  }

  static final Color INK = new Color(0x17232d);
  private static final Color WARM = new Color(0xc4432b);
  private static final Color COOL = new Color(0x2473a8);
  private static final Color GREEN = new Color(0x2c7a66);
  private static final Color AMBER = new Color(0xc98a1b);

  /** From top to bottom. */
  static final List<Panel> ALL =
      List.of(
          new Panel(
              "Temperature",
              Style.LINES,
              List.of(
                  new Curve("air_temperature", WARM), new Curve("dew_point_temperature", COOL))),
          new Panel(
              "Wind",
              Style.WIND,
              List.of(new Curve("wind_speed", GREEN), new Curve("wind_speed_of_gust", AMBER))),
          new Panel(
              "Pressure",
              Style.ONE_OF,
              List.of(
                  new Curve("air_pressure_at_mean_sea_level", INK),
                  new Curve("altimeter_setting", INK),
                  new Curve("surface_air_pressure", INK))),
          new Panel(
              "Precipitation",
              Style.BARS,
              List.of(
                  new Curve(PlainNames.PRECIPITATION, COOL),
                  new Curve(PlainNames.SINCE_LOCAL_MIDNIGHT, COOL),
                  new Curve(PlainNames.SINCE_0000_UTC, COOL))));

  boolean isFromZero() {
    return style == Style.WIND || style == Style.BARS;
  }
}
