package org.mesohub.observation;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/** Compass directions: which columns hold them, their mean, and their sectors. */
public final class Compass {
  /** Clockwise from north. */
  public static final List<String> POINTS =
      List.of("N NNE NE ENE E ESE SE SSE S SSW SW WSW W WNW NW NNW".split(" ", -1));

  private static final int FULL_CIRCLE = 360;

  /** A mean vector shorter than this is the rounding noise of winds that cancel. */
  private static final double NOISE = 1e-9;

  /** A mean this close to north would be shown as 0. */
  private static final double NORTH_DEGREES = 1e-6;

  private static final Pattern WORD_BREAK = Pattern.compile("(?<=[a-z])(?=[A-Z])|[^A-Za-z]+");

  /**
   * Names of other quantities in degrees: spreads and differences of directions, vertical angles,
   * coordinates, and temperatures. Short ones must be whole words.
   */
  private static final Pattern NO_DIRECTION =
      Pattern.compile(
          "sigma|sig ?th|std|stdev|deviation|variance|spread|differen|error|offset|shear"
              + "|elevation|zenith|altitude|tilt|pitch|slope|inclination|declination|incidence"
              + "|latitude|longitude|temperatur"
              + "|\\b(sd|sig|sigt|dev|wdsd|sdwd|wdirsd|range|diff|delta|err|el|elev|alt|zen|sza"
              + "|roll|dip|lat|lon|long|lng|temp)\\b");

  /** Of whole degrees, which most sources report. */
  private static final double[] SINES = new double[FULL_CIRCLE + 1];

  private static final double[] COSINES = new double[FULL_CIRCLE + 1];

  static {
    Arrays.setAll(SINES, degrees -> Math.sin(Math.toRadians(degrees)));
    Arrays.setAll(COSINES, degrees -> Math.cos(Math.toRadians(degrees)));
  }

  private Compass() {}

  /**
   * Whether a column holds compass directions, which are averaged as vectors. A file's own column
   * in degrees does, unless its name is that of another quantity, such as {@code SigmaTheta}.
   */
  public static boolean isDirection(Column column) {
    String name = column.variable();
    if (column.kind() == ValueKind.TEXT || !column.unit().equals("deg")) {
      return false;
    }
    if (VariableDictionary.variable(name).isPresent()) {
      return name.endsWith("_from_direction");
    }
    String words = WORD_BREAK.matcher(name).replaceAll(" ").toLowerCase(Locale.ROOT);
    return !NO_DIRECTION.matcher(words).find();
  }

  /** The eastward component of the unit vector that points to a direction. */
  public static double east(double degrees) {
    return isWhole(degrees) ? SINES[(int) degrees] : Math.sin(Math.toRadians(degrees));
  }

  /** The northward component of the unit vector that points to a direction. */
  public static double north(double degrees) {
    return isWhole(degrees) ? COSINES[(int) degrees] : Math.cos(Math.toRadians(degrees));
  }

  private static boolean isWhole(double degrees) {
    int whole = (int) degrees;
    return whole == degrees && whole >= 0 && whole <= FULL_CIRCLE;
  }

  /**
   * The direction of a sum of vectors. North is 360, as in reports, where 0 means calm. Callers
   * leave out {@link Calms}.
   *
   * @param count how many vectors were added
   * @return NaN if there are none, or if they cancel
   */
  public static double mean(double east, double north, double count) {
    if (Math.hypot(east, north) <= NOISE * count) {
      return Double.NaN;
    }
    double degrees = Math.toDegrees(Math.atan2(east, north));
    if (Math.abs(degrees) < NORTH_DEGREES) {
      return FULL_CIRCLE;
    }
    return degrees < 0 ? degrees + FULL_CIRCLE : degrees;
  }

  /** Sector 0 is centred on north; a border belongs to the clockwise sector. */
  public static int sector(double degrees, int sectors) {
    return Math.floorMod(Math.round(degrees * sectors / FULL_CIRCLE), sectors);
  }
}
