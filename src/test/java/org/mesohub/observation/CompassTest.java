package org.mesohub.observation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.Arrays;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class CompassTest {
  private static Stream<Column> inDegrees(String names) {
    return Stream.of(names.split(" ", -1)).map(name -> Column.decimal(name, 0, "deg"));
  }

  private static double mean(double... degrees) {
    return Compass.mean(
        Arrays.stream(degrees).map(Compass::east).sum(),
        Arrays.stream(degrees).map(Compass::north).sum(),
        degrees.length);
  }

  @Test
  void columnsInDegreesAreDirections() {
    assertThat(
            inDegrees(
                "wind_from_direction peak_wind_from_direction sea_surface_wave_from_direction WD2"
                    + " WindDir_D1_WVT Vane platform_heading solar_azimuth current_dir wind_angle"))
        .allMatch(Compass::isDirection);
    assertThat(Column.decimal("WD2", 0, "m")).matches(column -> !Compass.isDirection(column));
  }

  @Test
  void spreadsVerticalAnglesAndCoordinatesAreNot() {
    assertThat(
            inDegrees(
                "latitude longitude wind_from_direction_standard_deviation SigmaTheta sig_theta"
                    + " WindDir_SD1_WVT WindDir_Std WD_sd WDSD solar_elevation SunElev SZA zenith"
                    + " gpsLat ship_lon tilt_x roll SoilTemp"))
        .noneMatch(Compass::isDirection);
  }

  @Test
  void northIs360AndWindsThatCancelHaveNoDirection() {
    assertThat(new double[] {mean(350, 10), mean(0, 0), mean(360), mean(0.25, 359.75)})
        .containsOnly(360);
    assertThat(mean(350, 300)).isCloseTo(325, within(1e-9));
    assertThat(new Double[] {mean(), mean(90, 270), mean(0, 180), mean(10, 130, 250)})
        .allMatch(degrees -> degrees.isNaN());
  }
}
