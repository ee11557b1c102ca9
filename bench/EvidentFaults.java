import java.util.List;
import java.util.function.IntPredicate;
import org.mesohub.weather.check.Finding;

/**
 * Decides from the files' values alone whether a finding covers an evident fault. It uses no limit
 * and no estimate of the checks. README.md lists the rules.
 */
record EvidentFaults(InmetYear year) {
  boolean covers(Finding finding) {
    int station = year.station(finding);
    InmetYear.Field field = InmetYear.Field.of(finding);
    int from = year.hour(finding.fromMicros());
    int to = year.hour(finding.toMicros()) + 1;
    List<Integer> nearest = year.nearest(station);
    if (field == InmetYear.Field.RAIN) {
      return year.rain(station, from + 1, to) < 1
          && nearest.stream()
                  .filter(other -> year.present(other, field, from, to).count() > 0.8 * (to - from))
                  .limit(3)
                  .filter(other -> year.rain(other, from + 1, to) >= 50)
                  .count()
              == 3;
    }
    IntPredicate evident =
        hour ->
            isImpossible(station, field, hour)
                || isFrozen(station, field, hour)
                || isFarFromAll(station, nearest, field, hour);
    return year.present(station, field, from, to).anyMatch(evident);
  }

  private boolean isImpossible(int station, InmetYear.Field field, int hour) {
    float value = year.original(station, field)[hour];
    float temperature = year.original(station, InmetYear.Field.TEMPERATURE)[hour];
    float humidity = year.original(station, InmetYear.Field.HUMIDITY)[hour];
    return switch (field) {
      case DEW_POINT, MINIMUM -> value > temperature + 2;
      case MAXIMUM -> value < temperature - 2;
      case HUMIDITY_MINIMUM -> value > humidity + 10;
      case HUMIDITY_MAXIMUM -> value < humidity - 10;
      case GUST -> value < year.original(station, InmetYear.Field.SPEED)[hour] - 2;
      // An hour of the sun in the zenith above the atmosphere.
      case RADIATION -> value > 5_100;
      default -> false;
    };
  }

  private boolean isFrozen(int station, InmetYear.Field field, int hour) {
    float[] series = year.original(station, field);
    boolean isCalm = field.column.unit().equals("m/s") && series[hour] <= 0.5;
    boolean isSaturated = field.column.unit().equals("%") && series[hour] >= 90;
    int hours = isCalm ? 120 : 48;
    return !isSaturated
        && year.present(station, field, hour, year.hours)
                .limit(hours)
                .takeWhile(later -> series[later] == series[hour])
                .count()
            == hours;
  }

  private boolean isFarFromAll(int station, List<Integer> nearest, InmetYear.Field field, int hour) {
    double limit =
        switch (field) {
          case TEMPERATURE, MAXIMUM, MINIMUM, PRESSURE -> 15;
          // The air on a summit can be much drier than that below it.
          case DEW_POINT -> year.sites.get(station).elevation() < 1_000 ? 20 : Double.NaN;
          default -> Double.NaN;
        };
    double own = atSeaLevel(station, field, hour);
    return nearest.stream()
            .mapToDouble(other -> atSeaLevel(other, field, hour))
            .filter(Double::isFinite)
            .limit(5)
            .filter(other -> Math.abs(own - other) > limit)
            .count()
        == 5;
  }

  private double atSeaLevel(int station, InmetYear.Field field, int hour) {
    double value = year.original(station, field)[hour];
    double metres = year.sites.get(station).elevation();
    return field == InmetYear.Field.PRESSURE
        ? value * Math.exp(metres / 8_500)
        : value + 0.0065 * metres;
  }
}
