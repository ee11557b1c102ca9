package org.mesohub.observation;

import java.util.List;

/** Sectors of directions. */
public final class Compass {
  /** Clockwise from north. */
  public static final List<String> POINTS =
      List.of("N NNE NE ENE E ESE SE SSE S SSW SW WSW W WNW NW NNW".split(" ", -1));

  private Compass() {}

  /** Sector 0 is centred on north; a border belongs to the clockwise sector. */
  public static int sector(double degrees, int sectors) {
    return Math.floorMod(Math.round(degrees * sectors / 360), sectors);
  }
}
