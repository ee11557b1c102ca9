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
import org.junit.jupiter.api.Test;
import org.mesohub.format.FormatException;
import org.mesohub.format.NetcdfFile;
import org.mesohub.format.binary.container.Converted;
import org.mesohub.format.binary.container.Exports;
import org.mesohub.format.source.madis.NetcdfReader;
import org.mesohub.http.wire.erddap.FileType;

class NetcdfTableReaderTest {
  private static String csv(byte[] file) {
    return Converted.of(file, layer -> new NetcdfDetector(layer, NetcdfReader::new)).csv();
  }

  private static String time(double value, Object... attributes) {
    byte[] file =
        new NetcdfFile(1).variable("time", DOUBLE, 1, attributes).record("time", value).bytes();
    return csv(file).lines().toList().get(1);
  }

  @Test
  void own_flat_and_ragged_files_are_converted_with_their_units() {
    assertThat(csv(Exports.of(FileType.nc))).isEqualTo(Exports.CSV);
    assertThat(csv(Exports.of(FileType.ncCF))).isEqualTo(Exports.CSV);
  }

  @Test
  void records_are_unpacked_and_their_missing_codes_dropped() {
    for (int version : new int[] {1, 2, 5}) {
      byte[] file =
          new NetcdfFile(version)
              .variable("id", CHAR, 5, "cf_role", "timeseries_id")
              .variable("t", DOUBLE, 1, "units", "hours since 2024-05-01", "standard_name", "time")
              .variable("a", FLOAT, 1, "units", "K", "missing_value", -999.9f, "valid_max", 400f)
              .variable("b", SHORT, 1, "scale_factor", 0.1f, "add_offset", 1000f, "_FillValue", -1f)
              .record("id", "ROOF", "t", 12.0, "a", 291.65f, "b", new int[] {133})
              .record("id", "YARDS", "t", 12.5, "a", -999.9f, "b", new int[] {-1})
              .record("id", "YARDS", "t", 13.0, "a", 401f, "b", new int[] {0})
              .bytes();
      assertThat(csv(file))
          .isEqualTo(
              """
              station,time (UTC),a (K),b
              ROOF,2024-05-01T12:00:00Z,291.65,1013.3
              YARDS,2024-05-01T12:30:00Z,,
              YARDS,2024-05-01T13:00:00Z,,1000
              """);
    }
  }

  @Test
  void time_units_keep_their_origin_and_offset() {
    String noon = "2024-05-01T12:00:00Z";
    assertThat(time(1_714_564_800, "units", "s{since 1970-01-01T00:00:00Z}")).isEqualTo(noon);
    assertThat(time(60, "units", "minutes since 2024-5-1 5:00:00.0 -6:00")).isEqualTo(noon);
    assertThat(time(0, "units", "seconds since 2024-05-01T17:30:00+05:30")).isEqualTo(noon);
    assertThat(time(45_411 + 1 / 24.0, "units", "days since 1900-01-01 11:00 UTC")).isEqualTo(noon);
    assertThatThrownBy(() -> time(1, "units", "months since 2024-01-01"))
        .hasMessageContaining("unsupported units");
    assertThat(time(17_067_072, "units", "hours since 1-1-1 00:00:0.0"))
        .isEqualTo("1948-01-01T00:00:00Z");
    assertThat(time(711_126, "units", "days since 1-1-1", "calendar", "proleptic_gregorian"))
        .isEqualTo("1948-01-01T00:00:00Z");
    assertThat(time(141_428, "units", "days since 1582-10-04")).isEqualTo("1970-01-01T00:00:00Z");
    assertThatThrownBy(() -> time(1, "units", "days since 0000-01-01"))
        .hasMessageContaining("unsupported units");
    assertThatThrownBy(() -> time(1, "units", "days since 2024-01-01", "calendar", "noleap"))
        .hasMessageContaining("unsupported calendar");
  }

  @Test
  void arrays_of_several_dimensions_are_refused() {
    byte[] file =
        new NetcdfFile(1)
            .variable("time", DOUBLE, 1, "units", "days since 2024-01-01")
            .variable("field", FLOAT, 3)
            .bytes();
    assertThatThrownBy(() -> csv(file)).hasMessageContainingAll("field(", "is a grid");
  }

  @Test
  void truncation_fails_and_damage_gives_a_table_or_a_format_exception() {
    for (FileType type : List.of(FileType.nc, FileType.ncCF)) {
      byte[] file = Exports.of(type);
      for (int length = file.length - 1; length > 4; length -= 11) {
        byte[] cut = Arrays.copyOf(file, length);
        assertThatThrownBy(() -> csv(cut), "%d bytes", length).isInstanceOf(FormatException.class);
      }
      for (long seed = 1; seed <= 1_000; seed++) {
        var random = new Random(seed);
        byte[] damaged = file.clone();
        damaged[random.nextInt(file.length)] = (byte) random.nextInt(256);
        try {
          assertThat(csv(damaged)).isNotNull();
        } catch (FormatException e) {
          assertThat(e.getMessage()).isNotBlank();
        } catch (RuntimeException e) {
          throw new AssertionError(type + ", seed " + seed, e);
        }
      }
    }
  }
}
