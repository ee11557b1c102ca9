package org.mesohub.weather.statistics.index;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.mesohub.observation.PlainNames;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.observation.station.Period;
import org.mesohub.storage.scan.StationTimeline;
import org.mesohub.weather.statistics.Measure;
import org.mesohub.weather.statistics.index.ReferenceEt.Sun;
import org.mesohub.weather.statistics.series.Digits;
import org.mesohub.weather.statistics.time.Micros;

/** Finds the inputs of {@link ReferenceEt} in a station's statistics and records. */
final class Evaporation {
  /** The logarithmic wind profile does not hold lower down. */
  static final double WIND_HEIGHT_MIN = 0.5;

  private static final String DEW_POINT = "dew_point_temperature.mean";
  private static final String VAPOUR = "water_vapor_partial_pressure_in_air.mean";
  private static final String HUMIDITY = "relative_humidity";
  private static final String WIND = "wind_speed";
  private static final double USUAL_WIND_HEIGHT =
      Double.parseDouble(VariableDictionary.usualLevel(WIND));
  private static final String INTEGRAL = "integral_wrt_time_of_" + PlainNames.RADIATION;
  private static final String SUNSHINE = "duration_of_sunshine";
  private static final Predicate<InputSeries> ALOFT = track -> !(track.level < WIND_HEIGHT_MIN);

  /** Radians; a lower sun says little about the clouds. */
  private static final double ALTITUDE_MIN = 0.3;

  /** How far from sunrise and sunset the reports of a sensor that rests at night may end. */
  private static final double TWILIGHT_HOURS = 1.25;

  private static final List<List<String>> AIR =
      List.of(
          Element.HIGHS,
          Element.LOWS,
          List.of(DEW_POINT, VAPOUR, HUMIDITY + ".mean", HUMIDITY + ".max", HUMIDITY + ".min"));

  static final List<Element> ELEMENTS =
      List.of(
          element("ET0", ReferenceEt.FAO),
          element("ETos", ReferenceEt.ASCE_GRASS),
          element("ETrs", ReferenceEt.ASCE_ALFALFA),
          new Element(
              "VPD",
              Element.Kind.LEVEL,
              "kPa",
              "kPa",
              AIR,
              Set.of(Measure.MIN, Measure.MAX, Measure.MEAN),
              days -> new Evaporation(days).deficit()));

  private final StationDays days;
  private final boolean isHourly;
  private final Daily lows;
  private final Daily highs;
  private final Daily vapour;

  private Evaporation(StationDays days) {
    this.days = days;
    this.isHourly = days.request.isHourly;
    this.lows = isHourly ? mean(Element.TEMPERATURE, Element.CELSIUS) : Element.TN.of(days);
    this.highs = isHourly ? lows : Element.TX.of(days);
    this.vapour = days.memo("vapour pressure", same -> vapour());
  }

  private static Element element(String name, ReferenceEt variant) {
    return new Element(
        name,
        Element.Kind.AMOUNT,
        "mm",
        "[in_i]",
        List.of(
            AIR.get(0),
            AIR.get(1),
            AIR.get(2),
            List.of(Element.WIND),
            List.of(PlainNames.RADIATION, INTEGRAL, SUNSHINE)),
        Set.of(
            Measure.MIN,
            Measure.MAX,
            Measure.MEAN,
            Measure.SUM,
            Measure.FIRST_TIME,
            Measure.LAST_TIME,
            Measure.RUN_START,
            Measure.RUN_END),
        days -> new Evaporation(days).of(variant));
  }

  /** Whether an element needs the position and the elevation of its station. */
  static boolean needsSite(Element element) {
    return ELEMENTS.contains(element) && element.kind() == Element.Kind.AMOUNT;
  }

  private Daily mean(String variable, String unit) {
    return days.read(days.request.input(variable), unit, Element.IN_SCREEN, Measure.MEAN);
  }

  /** In FAO's order: as measured, from the dew point, from extreme and from mean humidity. */
  private Daily vapour() {
    Daily result = mean(VAPOUR, "kPa");
    Daily dewPoints = mean(DEW_POINT, Element.CELSIUS);
    Daily means = mean(HUMIDITY + ".mean", "%");
    Daily dampest = days.read(HUMIDITY + ".max", "%", Element.IN_SCREEN, Measure.MAX);
    Daily driest = days.read(HUMIDITY + ".min", "%", Element.IN_SCREEN, Measure.MIN);
    for (int day = result.span.from(); day < result.span.to(); day++) {
      double cold = ReferenceEt.saturation(lows.get(day));
      double warm = ReferenceEt.saturation(highs.get(day));
      result.offer(day, ReferenceEt.saturation(dewPoints.get(day)), dewPoints.marks(day));
      if (!isHourly) {
        result.offer(
            day,
            (cold * dampest.get(day) + warm * driest.get(day)) / 200,
            dampest.marks(day) | driest.marks(day));
      }
      result.offer(day, (cold + warm) * means.get(day) / 200, means.marks(day));
    }
    return result;
  }

  private long airMarks(int day) {
    return lows.marks(day) | highs.marks(day) | vapour.marks(day);
  }

  private Daily deficit() {
    var result = new Daily(days.span());
    for (int day = result.span.from(); day < result.span.to(); day++) {
      double deficit = ReferenceEt.deficit(lows.get(day), highs.get(day), vapour.get(day));
      result.offer(day, Digits.round(deficit), airMarks(day));
    }
    return result;
  }

  private Daily of(ReferenceEt variant) {
    Daily wind = days.memo("wind at 2 m", same -> wind());
    Daily solar = days.memo("solar radiation", same -> solar());
    var result = new Daily(days.span());
    long named = days.mark(variant.label);
    double clearness = ReferenceEt.CLEARNESS_UNKNOWN;
    int judged = result.span.from();
    for (int step = result.span.from(); step < result.span.to(); step++) {
      Sky sky = sky(step);
      if (Double.isNaN(sky.elevation + sky.longitude)) {
        result.mark(step, days.mark(Double.isNaN(sky.longitude) ? "no_position" : "no_elevation"));
        continue;
      }
      double radiation = solar.get(step);
      if (!isHourly) {
        clearness = ReferenceEt.clearness(radiation, sky.sun.radiation(), sky.elevation);
      } else if (sky.sun.altitude(sky.hourAngle()) >= ALTITUDE_MIN && solar.has(step)) {
        clearness = ReferenceEt.clearness(radiation, sky.hourlyRadiation(), sky.elevation);
        judged = step;
      } else if (step - judged > 24) {
        clearness = ReferenceEt.CLEARNESS_UNKNOWN;
      }
      var weather =
          new ReferenceEt.Weather(
              lows.get(step),
              highs.get(step),
              vapour.get(step),
              wind.get(step),
              radiation,
              clearness);
      double value =
          isHourly ? variant.hourly(weather, sky.elevation) : variant.daily(weather, sky.elevation);
      result.offer(
          step, Digits.round(value), named | airMarks(step) | wind.marks(step) | solar.marks(step));
    }
    return result;
  }

  /** A day or an hour at the station's position of that time; its numbers may be NaN. */
  private record Sky(TimeRange range, Sun sun, double longitude, double elevation) {
    double hourAngle() {
      return sun.hourAngle(middle(range), longitude);
    }

    double hourlyRadiation() {
      return sun.hourlyRadiation(hourAngle());
    }

    /** Whether two times lie near or beyond sunrise and sunset. */
    boolean spansDaylight(double first, double last) {
      double noon = (double) middle(range) - hourAngle() * 12 / Math.PI * Micros.HOUR;
      double reach = (sun.daylightHours() / 2 - TWILIGHT_HOURS) * Micros.HOUR;
      return first <= noon - reach && last >= noon + reach;
    }
  }

  private static long middle(TimeRange range) {
    return range.fromMicros() + Micros.length(range) / 2;
  }

  private Sky sky(int step) {
    TimeRange range = days.range(step);
    Period site = days.timeline.at(middle(range));
    boolean isPlaced = site.hasPosition();
    LocalDate date = days.periods.date(middle(range));
    return new Sky(
        range,
        Sun.at(isPlaced ? Double.parseDouble(site.latitude()) : Double.NaN, date),
        isPlaced ? Double.parseDouble(site.longitude()) : Double.NaN,
        StationTimeline.metres(site));
  }

  /**
   * The wind at 2 m. Each step takes the anemometer nearest to that height that has a value, since
   * the profile that converts the others is only an estimate. A height that the request states is
   * that of the station's usual wind, and no other is then used.
   */
  private Daily wind() {
    var result = new Daily(days.span());
    List<Double> levels = windLevels();
    if (Double.isNaN(days.request.windHeight)) {
      double assumed = assumedHeight();
      Comparator<Double> byDistance =
          Comparator.comparingDouble(level -> Math.abs((level.isNaN() ? assumed : level) - 2));
      levels.stream()
          .sorted(byDistance.thenComparing(level -> level.isNaN()))
          .forEachOrdered(level -> addWind(result, level, level));
    } else if (!levels.isEmpty()) {
      addWind(result, levels.get(0), days.request.windHeight);
    }
    return result;
  }

  /** The levels of the wind's columns, that of the usual wind first; NaN for an unstated one. */
  private List<Double> windLevels() {
    var levels = new ArrayList<Double>();
    Predicate<InputSeries> isNew = ALOFT.and(track -> !levels.contains(track.level));
    for (InputSeries next;
        (next = days.primary(days.request.input(Element.WIND), "m/s", isNew)) != null; ) {
      levels.add(next.level);
    }
    return levels;
  }

  /** A record without a date starts today, and is the best guess for earlier days. */
  private double assumedHeight() {
    return days.timeline.history().periods().stream()
        .mapToDouble(Evaporation::height)
        .filter(metres -> !Double.isNaN(metres))
        .findFirst()
        .orElse(USUAL_WIND_HEIGHT);
  }

  /**
   * Fills the unknown steps from the wind of one level.
   *
   * @param stated its height; NaN for that of the sensor's record, or else the assumed one
   */
  private void addWind(Daily result, double level, double stated) {
    Daily speeds =
        days.read(
            days.request.input(Element.WIND),
            "m/s",
            track -> Double.compare(track.level, level) == 0,
            Measure.MEAN);
    double assumed = assumedHeight();
    double before = Double.NaN;
    long marks = 0;
    for (int step = result.span.from(); step < result.span.to(); step++) {
      double known =
          Double.isNaN(stated) ? height(days.timeline.at(middle(days.range(step)))) : stated;
      double metres = Double.isNaN(known) ? assumed : known;
      if (marks == 0 || Double.compare(known, before) != 0) {
        String word = "wind_at_" + Element.plain(metres) + "m";
        marks = days.mark(Double.isNaN(known) ? word + "_assumed" : word);
        before = known;
      }
      result.offer(
          step, ReferenceEt.windAt2m(speeds.get(step), metres), speeds.marks(step) | marks);
    }
  }

  private static double height(Period record) {
    return record.sensors().stream()
        .filter(sensor -> sensor.variable().equals(WIND) && !sensor.height().isEmpty())
        .map(sensor -> Double.valueOf(sensor.height()))
        .filter(metres -> metres >= WIND_HEIGHT_MIN)
        .min(Comparator.comparingDouble(metres -> Math.abs(metres - USUAL_WIND_HEIGHT)))
        .orElse(Double.NaN);
  }

  /** MJ/m²: the reported total, else that of the mean flux, else from the hours of sunshine. */
  private Daily solar() {
    int sum = days.request.position(Measure.SUM);
    int mean = days.request.position(Measure.MEAN);
    StationDays.Reading wholeSum =
        track -> track.map(entry -> isWhole(track, entry) ? track.value(entry, sum) : Double.NaN);
    Daily totals = days.read(INTEGRAL, "J/m2", any -> true, wholeSum);
    Daily fluxes =
        days.read(
            PlainNames.RADIATION,
            "W/m2",
            any -> true,
            track ->
                track.map(entry ->
                    isWhole(track, entry)
                        ? track.value(entry, mean)
                            * (restsAtNight(track, entry) ? track.coverage(entry) : 1)
                        : Double.NaN));
    Daily sunshine = days.read(SUNSHINE, "s", any -> !isHourly, wholeSum);
    var result = new Daily(days.span());
    for (int step = result.span.from(); step < result.span.to(); step++) {
      Sky sky = sky(step);
      double seconds = (double) Micros.length(sky.range) / Micros.SECOND;
      // A pyranometer reads slightly below zero at night.
      result.offer(step, Math.max(0, totals.get(step) / 1e6), totals.marks(step));
      result.offer(step, Math.max(0, fluxes.get(step) * seconds / 1e6), fluxes.marks(step));
      result.offer(step, sky.sun.fromSunshine(sunshine.get(step) / 3_600), sunshine.marks(step));
      if (isHourly && sky.hourlyRadiation() <= 0) {
        result.offer(step, 0, 0);
      }
    }
    return result;
  }

  private boolean isWhole(InputSeries track, int entry) {
    return track.coverage(entry) >= days.request.coverageMin(Measure.SUM)
        || restsAtNight(track, entry);
  }

  /**
   * Some networks report no radiation at night, or only its few positive values; such a day must
   * have no gap in its daylight.
   */
  private boolean restsAtNight(InputSeries track, int entry) {
    if (isHourly || track.coverage(entry) == 1) {
      return false;
    }
    // Irregular reports without a gap form no long run.
    return coversDaylight(track, entry, Measure.FIRST_TIME, Measure.LAST_TIME)
        || coversDaylight(track, entry, Measure.RUN_START, Measure.RUN_END);
  }

  private boolean coversDaylight(InputSeries track, int entry, Measure from, Measure to) {
    Sky sky = sky(track.step(entry));
    double first = track.value(entry, days.request.position(from));
    double last = track.value(entry, days.request.position(to));
    double covered = track.coverage(entry) * (double) Micros.length(sky.range);
    return covered + Micros.MINUTE >= last - first && sky.spansDaylight(first, last);
  }
}
