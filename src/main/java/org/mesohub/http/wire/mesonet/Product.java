package org.mesohub.http.wire.mesonet;

import com.fasterxml.jackson.core.JsonGenerator;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.mesohub.http.wire.Site;
import org.mesohub.http.wire.mesonet.StationFilter.Found;
import org.mesohub.observation.TimeRange;
import org.mesohub.storage.scan.ScanHint;
import org.mesohub.weather.statistics.AmountNotices;

/**
 * What a service makes of one station's rows. Station selection, quality control, limits and
 * federation are the same for all. Implementations are immutable.
 */
interface Product {
  /** The requested times. */
  TimeRange range();

  /** How far to each side of the range rows are needed as context. */
  default long marginMicros() {
    return 0;
  }

  /** The same after the range, where that takes less. */
  default long marginAfterMicros() {
    return marginMicros();
  }

  /** The share of the rows of its range that must be buffered. */
  default double share() {
    return 1;
  }

  /** What a read of several days need not return, for some stations. */
  default ScanHint hint(List<Found> stations) {
    return ScanHint.BY_STATION;
  }

  /**
   * The first of some rows of a station that must be buffered, or else that need not; {@code to}
   * for none.
   */
  default int find(boolean needed, long[] times, int from, int to) {
    return needed ? from : to;
  }

  /**
   * What it reads beside the requested variables; it finds them in {@link StationColumns#inputs()}.
   */
  default Inputs.Kind inputs() {
    return Inputs.Kind.NONE;
  }

  /** Whether a requested sensor is in the response. */
  default boolean shows(Sensor sensor) {
    return true;
  }

  /** Further entries of {@code UNITS}. */
  default Map<String, String> units(MesonetUnits units) {
    return Map.of();
  }

  /** The observations of the response. May modify its argument. */
  default StationColumns observations(
      MesonetRequest request, Site site, StationColumns series, AmountNotices notices) {
    return series;
  }

  /** The observations as they are. */
  record Plain(TimeRange range) implements Product {}

  /** A product that is written instead of the observations. */
  interface Summary extends Product {

    /** The members for {@code showemptystations=1}. */
    String emptyMembers();

    /** Writes further members of the response. */
    default void writeLegend(JsonGenerator json) throws IOException {}
  }

  /** A summary of the station's rows. */
  interface OfRows extends Summary {
    /** Members of the station's JSON object; null if it has nothing to report. */
    @Nullable String members(MesonetRequest request, Site site, StationColumns series);

    @Override
    default StationColumns observations(
        MesonetRequest request, Site site, StationColumns series, AmountNotices notices) {
      return series.retainTimes(range());
    }
  }

  /** A summary that renders statistics, and reads no rows. */
  interface OfStatistics extends Summary, Aggregate {
    /**
     * Members of the station's JSON object; null if it has nothing to report.
     *
     * @param sensors those of {@code all} that are of requested variables
     */
    @Nullable String members(
        MesonetRequest request, Site site, List<Figures> all, Map<Sensor, List<Figures>> sensors);
  }
}
