package org.mesohub.format.binary.netcdf;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mesohub.format.NetcdfFile.CHAR;
import static org.mesohub.format.NetcdfFile.DOUBLE;
import static org.mesohub.format.NetcdfFile.FLOAT;
import static org.mesohub.format.NetcdfFile.SHORT;

import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.mesohub.Seeds;
import org.mesohub.format.Collected;
import org.mesohub.format.FormatException;
import org.mesohub.format.NetcdfFile;
import org.mesohub.format.ReaderOptions;
import org.mesohub.format.SourceHints;

/** CF's representations of time series, as xarray writes them. */
class NetcdfShapesTest {
  /** The containers order their variables differently, so the cells are sorted. */
  private static List<String> rows(byte[] file) {
    return Collected.of(file).rows().stream()
        .map(row -> Stream.of(row.replace("default/", "").split(" ", -1)))
        .map(cells -> cells.sorted().collect(Collectors.joining(" ")))
        .sorted()
        .toList();
  }

  @Test
  void every_representation_gives_the_same_rows() {
    for (String name : Shapes.SERIES) {
      assertThat(rows(Shapes.file(name)))
          .as(name)
          .containsExactly(
              "2024-05-01T00:00:00Z A SLON=-111.9 air_temperature[Cel]=1.5",
              "2024-05-01T00:00:00Z Bø SLON=10 air_temperature[Cel]=4.5",
              "2024-05-01T06:00:00Z A SLON=-111.9 air_temperature[Cel]=2.5",
              "2024-05-01T12:00:00Z A SLON=-111.9 air_temperature[Cel]=3.5",
              "2024-05-01T12:00:00Z Bø SLON=10 air_temperature[Cel]=6.5");
    }
    assertThat(rows(Shapes.file("snapshot4")))
        .isEqualTo(rows(Shapes.file("orthogonal4")).subList(0, 2));
  }

  @Test
  void statistics_are_stamped_at_the_end_of_their_bounds_and_instants_at_their_time() {
    for (String name : List.of("bounds3", "bounds4")) {
      assertThat(rows(Shapes.file(name)))
          .containsExactly(
              "2024-01-01T00:00:00Z A soil_temperature[Cel]@-0.05=1 soil_temperature[Cel]@-0.1=2",
              "2024-01-31T23:59:00Z A air_temperature_maximum[Cel]/2592000s=25"
                  + " air_temperature_maximum_qc[]/2592000s!text=passed:0"
                  + " lwe_thickness_of_precipitation_amount[mm]/2592000s=10",
              "2024-02-01T00:00:00Z A soil_temperature[Cel]@-0.05=3 soil_temperature[Cel]@-0.1=4",
              "2024-02-29T23:59:00Z A air_temperature_maximum[Cel]/2592000s=55"
                  + " air_temperature_maximum_qc[]/2592000s!text=failed:1"
                  + " lwe_thickness_of_precipitation_amount[mm]/2592000s=20");
    }
  }

  @Test
  void stations_that_are_only_numbered_are_reported() {
    byte[] file = Shapes.file("numbered4");
    assertThat(Collected.of(file).warnings).singleElement().asString().contains("ids are 0 to 1");
    assertThat(Collected.of(Shapes.file("orthogonal4")).warnings).isEmpty();

    Collected named =
        Collected.of(
            ReaderOptions.DEFAULTS.withHints(
                SourceHints.NONE.withMapping(
                    "station = label\ntime = time (UTC)\nair_temperature[Cel] = x (degC)")),
            reader -> reader.feed(file, 0, file.length));
    for (Collected read : List.of(named, Collected.of(Shapes.file("identified4")))) {
      assertThat(read.rows()).hasSize(5).allMatch(row -> row.matches(".*default/[AB] .*"));
      assertThat(read.warnings).isEmpty();
    }
  }

  @Test
  void each_station_has_its_own_sensor_height() {
    assertThat(rows(Shapes.file("heights4")))
        .containsExactly(
            "2024-05-01T00:00:00Z A SLON=-111.9 air_temperature[Cel]=1.5 z[m]=2",
            "2024-05-01T00:00:00Z Bø SLON=10 air_temperature[Cel]@10=4.5 z[m]=10");
  }

  private static NetcdfFile series(String timeUnits) {
    return new NetcdfFile(1)
        .variable("station", CHAR, 1)
        .variable("time", DOUBLE, 1, "units", timeUnits);
  }

  /** A series of totals with a number of bounds per time. */
  private static NetcdfFile totals(int bounds) {
    return new NetcdfFile(1)
        .variable("station", CHAR, 1)
        .variable("time", DOUBLE, 1, "units", "hours since 2024-05-01", "bounds", "b")
        .variable("b", SHORT, bounds)
        .variable("rain", FLOAT, 1, "units", "mm", "cell_methods", "time: sum");
  }

  @Test
  void four_weeks_are_no_month() {
    var file = totals(2).record("station", "A", "time", 0.0, "b", new int[] {0, 672}, "rain", 1f);

    assertThat(rows(file.bytes()))
        .containsExactly(
            "2024-05-29T00:00:00Z A lwe_thickness_of_precipitation_amount[mm]/2419200s=1");
  }

  @Test
  void a_site_names_its_station_and_its_zone_gives_a_warning() {
    NetcdfFile file =
        new NetcdfFile(1)
            .global("Site_ID", "XX-Top")
            .variable("time", NetcdfFile.DOUBLE, 1, "units", "hours since 2024-05-01")
            .variable("air_temperature", NetcdfFile.FLOAT, 1, "units", "degC")
            .record("time", 12.0, "air_temperature", 5f);

    assertThat(rows(file.bytes()))
        .containsExactly("2024-05-01T12:00:00Z XX-Top air_temperature[Cel]=5");
    assertThat(Collected.of(file.global("TimeZone", "+0.0").bytes()).warnings).isEmpty();
    assertThat(Collected.of(file.global("TimeZone", "+1.0").bytes()).warnings)
        .anyMatch(one -> one.contains("TimeZone is"));
  }

  @Test
  void irregular_bounds_give_the_time_but_no_interval() {
    NetcdfFile file = totals(2);
    for (int i = 1, start = 0; i <= 40; start += i, i++) {
      file.record(
          "station", "A", "time", (double) start, "b", new int[] {start, start + i}, "rain", 1f);
    }

    assertThat(rows(file.bytes()))
        .hasSize(40)
        .endsWith("2024-06-04T04:00:00Z A lwe_thickness_of_precipitation_amount[mm]=1");
    assertThat(Collected.of(file.bytes()).warnings)
        .anyMatch(one -> one.contains("different lengths"));
  }

  @Test
  void bounds_that_are_no_pairs_are_ignored() {
    byte[] file =
        totals(1).record("station", "A", "time", 1.0, "b", new int[] {0}, "rain", 1f).bytes();

    assertThat(rows(file))
        .containsExactly("2024-05-01T01:00:00Z A lwe_thickness_of_precipitation_amount[mm]=1");
    assertThat(Collected.of(file).warnings).anyMatch(one -> one.contains("are ignored"));
  }

  @Test
  void unwritten_values_unknown_heights_and_absent_times_are_missing() {
    assertThat(rows(Shapes.file("gaps4")))
        .containsExactly(
            "2024-05-01T00:00:00Z A RELH=50 air_temperature[Cel]=1 z[m]=2",
            "2024-05-01T01:00:00Z A air_temperature[Cel]=2",
            "2024-05-01T02:00:00Z A air_temperature[Cel]@10=3 z[m]=10");
    assertThat(Collected.of(Shapes.file("gaps4")).rejects).isEmpty();
  }

  @Test
  void a_daily_statistic_without_bounds_is_that_of_its_date() {
    byte[] file =
        series("days since 2024-05-01")
            .variable("temp", FLOAT, 1, "units", "degC", "cell_methods", "time: mean")
            .record("station", "A", "time", 0.0, "temp", 21.5f)
            .bytes();

    assertThat(rows(file))
        .containsExactly("2024-05-01T23:59:00Z A air_temperature[Cel]/86400s=21.5");
    assertThat(Collected.of(file).warnings).anyMatch(one -> one.contains("no time bounds"));
  }

  @Test
  void limits_of_another_type_may_be_unpacked_ones() {
    byte[] file =
        series("hours since 2024-05-01")
            .variable(
                "temp",
                SHORT,
                1,
                "units",
                "K",
                "scale_factor",
                0.01f,
                "add_offset",
                290f,
                "valid_min",
                185f,
                "valid_max",
                331f)
            .record("station", "A", "time", 1.0, "temp", new int[] {-1_000})
            .record("station", "A", "time", 2.0, "temp", new int[] {9_000})
            .bytes();

    assertThat(rows(file))
        .containsExactly("2024-05-01T01:00:00Z A air_temperature[K]=280", "2024-05-01T02:00:00Z A");
    assertThat(Collected.of(file).warnings)
        .anyMatch(one -> one.contains("outside its valid_range"));
  }

  @Test
  void a_time_that_is_missing_rejects_only_a_row_with_values() {
    byte[] file =
        series("hours since 2024-05-01")
            .variable("temp", FLOAT, 1, "units", "degC")
            .record("station", "A", "time", 1.0, "temp", 1f)
            .record("station", "A", "time", Double.NaN, "temp", 2f)
            .record("station", "A", "time", Double.NaN, "temp", Float.NaN)
            .bytes();

    assertThat(rows(file)).containsExactly("2024-05-01T01:00:00Z A air_temperature[Cel]=1");
    assertThat(Collected.of(file).rejects).hasSize(1);
  }

  @Test
  void a_mapping_names_the_variables_and_overrules_their_attributes() {
    byte[] file = Shapes.file("orthogonal4");
    SourceHints hints =
        SourceHints.NONE.withMapping(
            "station = id\ntime = time (UTC)\nsoil_temperature[Cel] = x (degC)");

    assertThat(
            Collected.of(ReaderOptions.DEFAULTS.withHints(hints), r -> r.feed(file, 0, file.length))
                .rows())
        .contains("default/A 2024-05-01T00:00:00Z soil_temperature[Cel]=1.5");
  }

  @Test
  void grids_are_refused_by_name() {
    for (String name : List.of("grid3", "grid4")) {
      assertThatThrownBy(() -> rows(Shapes.file(name)))
          .hasMessageContaining("x(time, lat, lon) is a grid");
    }
  }

  @Test
  void truncation_fails_and_damage_gives_rows_or_a_format_exception() {
    for (String name : List.of("chunked4", "bounds4", "bounds3", "indexed3", "incomplete3")) {
      byte[] file = Shapes.file(name);
      assertThatThrownBy(() -> rows(Arrays.copyOf(file, file.length - 9)), "%s", name)
          .isInstanceOf(FormatException.class);
      for (long seed = 1; seed <= Seeds.count(40, 400); seed++) {
        var random = new Random(seed);
        byte[] damaged = file.clone();
        damaged[random.nextInt(file.length)] = (byte) random.nextInt(256);
        try {
          assertThat(rows(damaged)).hasSizeLessThan(1_000);
        } catch (FormatException e) {
          assertThat(e.getMessage()).isNotBlank();
        } catch (RuntimeException e) {
          throw new AssertionError(name + ", seed " + seed, e);
        }
      }
    }
  }
}
