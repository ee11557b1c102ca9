package org.mesohub.observation;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Defines which stored columns the plain name of a variable stands for. In a row that has no value
 * without an interval, a substitute supplies it: the value of the shortest interval, or else that
 * of a related variable.
 */
public final class PlainNames {
  public static final String PRECIPITATION = "lwe_thickness_of_precipitation_amount";
  public static final String SINCE_LOCAL_MIDNIGHT = "precipitation_since_local_midnight";

  public static final String GAUGE_TOTAL = "precipitation_gauge_total";

  public static final String SINCE_0000_UTC = "precipitation_since_0000_utc";
  public static final String RADIATION = "surface_downwelling_shortwave_flux_in_air";

  public static final String RADIATION_TOTAL = "integral_wrt_time_of_" + RADIATION;

  public static final String SUNSHINE = "duration_of_sunshine";

  public static final String DIRECT_RADIATION = "surface_direct_downwelling_shortwave_flux_in_air";
  public static final String DIFFUSE_RADIATION =
      "surface_diffuse_downwelling_shortwave_flux_in_air";

  /** A console's highest gust since its midnight. A query for gusts returns it too. */
  public static final String DAILY_GUST = "max_daily_gust";

  /** Running totals. A query for amounts returns them too, but never under the amounts' name. */
  private static final List<String> DAILY_COUNTERS = List.of(SINCE_LOCAL_MIDNIGHT, SINCE_0000_UTC);

  /** In order of precedence. */
  private static final Map<String, List<String>> RELATED =
      Map.of(RADIATION, List.of(DIRECT_RADIATION, DIFFUSE_RADIATION));

  private static final Map<String, String> PLAIN_OF_RELATED = new HashMap<>();

  static {
    RELATED.forEach((plain, related) -> related.forEach(id -> PLAIN_OF_RELATED.put(id, plain)));
  }

  /** Variables that mean nothing without their period; they have no substitutes. */
  private static final Set<String> PERIOD_ONLY =
      Set.of("air_pressure_change", "air_pressure_change_character", "thickness_of_ice_accretion");

  /** Orders the columns behind one plain name; those that differ only in unit are equal. */
  public static final Comparator<Column> PRECEDENCE =
      Comparator.<Column>comparingInt(column -> rank(column.variable()))
          .thenComparingInt(Column::intervalSeconds);

  private PlainNames() {}

  private static int rank(String variable) {
    String plain = PLAIN_OF_RELATED.get(variable);
    return plain == null ? -1 : related(plain).indexOf(variable);
  }

  /** The other variables that a plain name includes, in order of precedence. */
  public static List<String> related(String variable) {
    return RELATED.getOrDefault(variable, List.of());
  }

  /** The variable whose plain name includes this one, which is usually itself; also of flags. */
  public static String plainVariable(String variable) {
    String flagged = flagged(variable);
    return flagged == null
        ? PLAIN_OF_RELATED.getOrDefault(variable, variable)
        : PLAIN_OF_RELATED.getOrDefault(flagged, flagged) + VariableDictionary.FLAGS;
  }

  /** Whether a query for a plain name returns the columns of a stored variable; also of flags. */
  public static boolean selects(String name, String stored) {
    String flagged = flagged(stored);
    return flagged != null
        ? name.endsWith(VariableDictionary.FLAGS)
            && selects(Objects.requireNonNull(flagged(name)), flagged)
        : plainVariable(stored).equals(name)
            || (name.equals(PRECIPITATION) && DAILY_COUNTERS.contains(stored))
            || (name.equals("wind_speed_of_gust") && stored.equals(DAILY_GUST));
  }

  /**
   * The plain column that a table has because of a stored one; null if there is none. For a daily
   * counter it is that of amounts, which releases up to 0.3.0 filled with its readings and which
   * requests may still name.
   */
  public static @Nullable Column listed(Column column) {
    return DAILY_COUNTERS.contains(column.variable())
        ? column.withVariable(PRECIPITATION).withInterval(0)
        : plain(column);
  }

  /** The variable that a variable holds the quality flags of; null if it holds none. */
  public static @Nullable String flagged(String variable) {
    return variable.endsWith(VariableDictionary.FLAGS)
        ? variable.substring(0, variable.length() - VariableDictionary.FLAGS.length())
        : null;
  }

  /**
   * The column without an interval for which a column substitutes, in the same unit; null if there
   * is none. Flags only follow their values.
   */
  public static @Nullable Column plain(Column column) {
    String variable = PLAIN_OF_RELATED.get(column.variable());
    if (variable == null) {
      variable = column.variable();
      if (column.intervalSeconds() == 0
          || PERIOD_ONLY.contains(variable)
          || flagged(variable) != null) {
        return null;
      }
    }
    return column.withVariable(variable).withInterval(0);
  }

  /** Whether it is precipitation as MesoWest, IEM and METAR report it, several periods a row. */
  public static boolean isAmountInInches(Column column) {
    return column.variable().equals(PRECIPITATION) && column.unit().equals("[in_i]");
  }

  /**
   * Whether a cell excludes the columns of lower precedence. A missing hourly mean does, so that
   * the daily mean never takes its place. A missing value without an interval does not: it is also
   * what remains of a value that moved to its interval.
   */
  public static boolean excludesLater(Column column, byte state) {
    return state >= 0
        || (state == CellState.MISSING
            && (column.intervalSeconds() != 0 || PLAIN_OF_RELATED.containsKey(column.variable())));
  }

  /**
   * The plain columns, and their flags, that a listing of some stored columns offers because of
   * substitutes.
   */
  public static Set<Column> offered(Collection<Column> stored) {
    List<Column> substitutes = stored.stream().filter(column -> listed(column) != null).toList();
    var offered = new LinkedHashSet<Column>();

    Set<Column> all = Set.copyOf(stored);
    for (Column substitute : substitutes) {
      Column plain = Objects.requireNonNull(listed(substitute));
      offered.add(plain);
      offered.addAll(extremes(substitute));
      if (all.contains(VariableDictionary.flags(substitute))) {
        offered.add(VariableDictionary.flags(plain));
      }
    }
    return offered;
  }

  /**
   * The dictionary's columns that a logger's own extreme also supplies: with its interval, and
   * plain.
   */
  public static List<Column> extremes(Column own) {
    Column meant = LoggedStatistic.asExtreme(own);
    return meant.equals(own) ? List.of() : List.of(meant, meant.withInterval(0));
  }
}
