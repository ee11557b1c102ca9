package org.mesohub.observation;

import java.util.List;
import org.mesohub.Internal;

/** Sectors of directions. */
public final class Compass {
  /** Clockwise from north. */
  public static final List<String> POINTS =
      List.of("N NNE NE ENE E ESE SE SSE S SSW SW WSW W WNW NW NNW".split(" ", -1));

  private Compass() {}

  /** Whether a column holds compass directions, which are averaged as vectors. */
  @Internal(shared = true)
  public static boolean isDirection(Column column) {
    return column.unit().equals("deg")
        && (column.variable().endsWith("_from_direction")
            || VariableDictionary.variable(column.variable()).isEmpty());
  }

  /** Sector 0 is centred on north; a border belongs to the clockwise sector. */
  public static int sector(double degrees, int sectors) {
    return Math.floorMod(Math.round(degrees * sectors / 360), sectors);
  }
}
