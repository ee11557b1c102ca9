package org.mesohub.weather.statistics;

import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import org.mesohub.observation.Compass;
import org.mesohub.storage.scan.InvalidQueryException;

/**
 * The cells of a wind rose: sectors centred on north, each divided into classes of speed.
 *
 * @param speeds the lower limits of all classes but the first, ascending
 */
public record WindRose(int sectors, List<Double> speeds) {
  private static final int SPEEDS_MAX = 12;

  public WindRose {
    if (!List.of(4, 8, 12, 16, 36).contains(sectors)) {
      throw new InvalidQueryException("sectors: " + sectors + " is not one of 4, 8, 12, 16, 36");
    }
    for (int i = 0; i < speeds.size(); i++) {
      double speed = speeds.get(i);
      if (i == SPEEDS_MAX || !Double.isFinite(speed) || speed <= (i == 0 ? 0 : speeds.get(i - 1))) {
        throw new InvalidQueryException(
            "speeds: expected up to " + SPEEDS_MAX + " ascending positive numbers, as in 2,5,10");
      }
    }
  }

  public int cells() {
    return sectors * (speeds.size() + 1);
  }

  /** A value on a border belongs to the clockwise sector and to the faster class. */
  public int cell(double degrees, double speed) {
    int speedClass = 0;
    while (speedClass < speeds.size() && speed >= speeds.get(speedClass)) {
      speedClass++;
    }
    return Compass.sector(degrees, sectors) * (speeds.size() + 1) + speedClass;
  }

  /** {@code rose_NNE}, {@code rose_030}; with classes {@code rose_NNE_5}. */
  String name(int cell) {
    int sector = cell / (speeds.size() + 1);
    int speedClass = cell % (speeds.size() + 1);
    String name =
        Compass.POINTS.size() % sectors == 0
            ? "rose_" + Compass.POINTS.get(sector * Compass.POINTS.size() / sectors)
            : String.format(Locale.ROOT, "rose_%03d", sector * 360 / sectors);
    if (speeds.isEmpty()) {
      return name;
    }
    double limit = speedClass == 0 ? 0 : speeds.get(speedClass - 1);
    return name + "_" + BigDecimal.valueOf(limit).stripTrailingZeros().toPlainString();
  }
}
