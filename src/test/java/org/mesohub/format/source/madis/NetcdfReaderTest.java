package org.mesohub.format.source.madis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.mesohub.format.BadInputTest;
import org.mesohub.format.Collected;
import org.mesohub.format.FormatException;
import org.mesohub.format.NetcdfFile;
import org.mesohub.format.ReaderOptions;
import org.mesohub.format.RealFiles;
import org.mesohub.format.text.BinaryDecimal;
import org.mesohub.observation.CellState;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.Decimal;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.VariableDictionary;

public class NetcdfReaderTest {
  private static final float FILL = 3.402823e38f;

  public static NetcdfFile file(int version) {
    return new NetcdfFile(version)
        .variable("stationId", NetcdfFile.CHAR, 6)
        .variable("dataProvider", NetcdfFile.CHAR, 11)
        .variable("observationTime", NetcdfFile.DOUBLE, 1)
        .variable(
            "temperature",
            NetcdfFile.FLOAT,
            1,
            "units",
            "kelvin",
            "_FillValue",
            FILL,
            "missing_value",
            -9999f)
        .variable("temperatureDD", NetcdfFile.CHAR, 1)
        .variable("precipType", NetcdfFile.SHORT, 2, "_FillValue", -32767f)
        .variable("notOfThis", NetcdfFile.FLOAT, 1)
        .record(row("A1", "RAWS", 1119340800.0, 293.15f, "V", 5, -32767))
        .record(row("A1", "MesoWest", 1119340860.5, FILL, "Z", -32767, 2))
        .record(row("B 2", "RAWS", 1119340800.0, 1f, "Z", 0, 0))
        .record(row("C3", "RAWS", 1e300, 1f, "Z", 0, 0))
        .record(row("D4", "RAWS", 1119340800.0, -9999f, "X", 0, 0))
        .record(row("E5", "RAWS", 1119340800.0, -9725.85f, "X", 0, 0))
        .record(row("F6", "", 1119340800.0, 255.37222f, "Q", 0, 0));
  }

  private static Object[] row(
      String station, String provider, double time, float kelvin, String flag, int... types) {
    return new Object[] {
      "stationId", station,
      "dataProvider", provider,
      "observationTime", time,
      "temperature", kelvin,
      "temperatureDD", flag,
      "precipType", types,
      "notOfThis", 1f
    };
  }

  @Test
  void records_are_rows_of_their_provider_with_units_flags_and_sensors() {
    for (int version : new int[] {1, 2, 5}) {
      Collected all = Collected.of(file(version).bytes());

      assertThat(all.rows())
          .as("version %d", version)
          .containsExactly(
              "RAWS/A1 2005-06-21T08:00:00Z air_temperature[K]=293.15"
                  + " air_temperature_qc[]!text=V precipitation_type[]=5",
              "MesoWest/A1 2005-06-21T08:01:00.500000Z precipitation_type[]#1=2",
              "RAWS/D4 2005-06-21T08:00:00Z air_temperature[K]=missing precipitation_type[]=0"
                  + " precipitation_type[]#1=0",
              "RAWS/E5 2005-06-21T08:00:00Z air_temperature[K]=missing precipitation_type[]=0"
                  + " precipitation_type[]#1=0",
              "default/F6 2005-06-21T08:00:00Z air_temperature[K]=255.37222"
                  + " air_temperature_qc[]!text=Q precipitation_type[]=0"
                  + " precipitation_type[]#1=0");
      assertThat(all.reasons())
          .containsExactly(
              "record: station id 'B 2' has a space or control character",
              "record: observationTime 1.0E300 is not within 1800 to 2199");
    }
  }

  @Test
  void a_dimension_of_more_than_2_to_the_31_does_not_affect_the_records() {
    String unused = "width of temperature";
    for (int version : new int[] {2, 5}) {
      byte[] file = file(version).bytes();
      List<String> expected = Collected.of(file).rows();
      int lengthAt =
          new String(file, StandardCharsets.ISO_8859_1).indexOf(unused) + unused.length();
      ByteBuffer.wrap(file).putInt(lengthAt, version == 2 ? 0xF000_0000 : 1);

      assertThat(Collected.of(file).rows()).hasSize(5).isEqualTo(expected);
    }
  }

  @Test
  void the_largest_numbers_of_loggers_are_missing_values() {
    var file =
        new NetcdfFile(1)
            .variable("stationId", NetcdfFile.CHAR, 6)
            .variable("dataProvider", NetcdfFile.CHAR, 11)
            .variable("observationTime", NetcdfFile.DOUBLE, 1)
            .variable("relHumidity", NetcdfFile.FLOAT, 1, "units", "percent")
            .variable("windDir", NetcdfFile.FLOAT, 1, "units", "degree")
            .variable("altimeter", NetcdfFile.FLOAT, 1, "units", "pascal");
    for (float[] row : new float[][] {{655.35f, 5085f, 1_026_075f}, {65.35f, 85f, 102_607f}}) {
      file.record(
          "stationId",
          "A1",
          "dataProvider",
          "RAWS",
          "observationTime",
          1119340800.0 + row[1],
          "relHumidity",
          row[0],
          "windDir",
          row[1],
          "altimeter",
          row[2]);
    }
    assertThat(Collected.of(file.bytes()).rows())
        .containsExactly(
            "RAWS/A1 2005-06-21T09:24:45Z RELH=missing DRCT=missing"
                + " altimeter_setting[Pa]=missing",
            "RAWS/A1 2005-06-21T08:01:25Z RELH=65.35 DRCT=85" + " altimeter_setting[Pa]=102607");
  }

  @Test
  void packed_values_are_unpacked_or_refused_by_the_name_of_their_variable() {
    assertThat(Collected.of(packed(0.01f, 273.15f)).rows())
        .containsExactly(
            "RAWS/A1 2005-06-21T08:00:00Z air_temperature[K]=293.16",
            "RAWS/A1 2005-06-21T08:01:00Z air_temperature[K]=missing",
            "RAWS/A1 2005-06-21T08:02:00Z air_temperature[K]=270.85");
    for (Object scale : List.of("0.01", 0f, Float.NaN)) {
      assertThatThrownBy(() -> Collected.of(packed(scale, 0f)))
          .isInstanceOf(FormatException.class)
          .hasMessageContaining("variable temperature is packed with a scale_factor of");
    }
  }

  private static byte[] packed(Object scale, Object offset) {
    var file =
        new NetcdfFile(1)
            .variable("stationId", NetcdfFile.CHAR, 6)
            .variable("dataProvider", NetcdfFile.CHAR, 11)
            .variable("observationTime", NetcdfFile.DOUBLE, 1)
            .variable(
                "temperature",
                NetcdfFile.SHORT,
                1,
                "units",
                "kelvin",
                "missing_value",
                -32767f,
                "scale_factor",
                scale,
                "add_offset",
                offset);
    double time = 1119340800;
    for (int number : new int[] {2001, -32767, -230}) {
      file.record(
          "stationId",
          "A1",
          "dataProvider",
          "RAWS",
          "observationTime",
          time,
          "temperature",
          new int[] {number});
      time += 60;
    }
    return file.bytes();
  }

  @Test
  void pieces_of_any_size_gzip_and_an_unknown_number_of_records_make_no_difference() {
    List<String> rows = Collected.of(file(1).bytes()).rows();
    byte[] endless = file(2).withUnknownNumberOfRecords().bytes();
    for (byte[] bytes : List.of(file(1).bytes(), BadInputTest.gzip(file(5).bytes()), endless)) {
      for (int piece : new int[] {1, 3, 64, 1_000}) {
        Collected all =
            Collected.of(
                ReaderOptions.DEFAULTS,
                reader -> {
                  for (int at = 0; at < bytes.length; at += piece) {
                    reader.feed(bytes, at, Math.min(piece, bytes.length - at));
                  }
                });
        assertThat(all.rows()).as("pieces of %d", piece).isEqualTo(rows);
      }
    }
  }

  @Test
  void what_is_truncated_or_of_another_kind_says_so() {
    byte[] whole = file(1).bytes();
    for (int length : new int[] {5, 100, whole.length - 300, whole.length - 1}) {
      assertThatThrownBy(() -> Collected.of(Arrays.copyOf(whole, length)))
          .as("%d bytes", length)
          .isInstanceOf(FormatException.class)
          .hasMessageContaining("truncated");
    }
    byte[] other = new NetcdfFile(1).variable("air", NetcdfFile.FLOAT, 1).record("air", 1f).bytes();
    assertThatThrownBy(() -> Collected.of(other))
        .isInstanceOf(FormatException.class)
        .hasMessageContaining("no variable stationId");
  }

  @Test
  void damaged_headers_are_format_exceptions() {
    byte[] whole = file(1).bytes();
    for (long seed = 1; seed <= 2_000; seed++) {
      var random = new Random(seed);
      byte[] damaged = whole.clone();
      for (int i = random.nextInt(4); i >= 0; i--) {
        damaged[4 + random.nextInt(whole.length - 4)] = (byte) random.nextInt(256);
      }
      try {
        Collected.of(damaged);
      } catch (FormatException e) {
        assertThat(e.getMessage()).as("seed %d", seed).isNotBlank();
      } catch (RuntimeException | OutOfMemoryError e) {
        throw new AssertionError("seed " + seed, e);
      }
    }
  }

  @Test
  void the_shortest_decimal_reads_back_as_the_same_number() {
    var decimal = new BinaryDecimal();
    for (long seed = 1; seed <= 200_000; seed++) {
      var random = new Random(seed);
      float value = (float) ((random.nextDouble() - 0.5) * Math.pow(10, random.nextInt(14) - 6));
      int state = decimal.of(value, false);
      String text = new Decimal(decimal.unscaled, state).toString();
      assertThat(Float.parseFloat(text)).as("seed %d: %s", seed, text).isEqualTo(value);
      assertThat(text.length()).as(text).isLessThanOrEqualTo(22);
    }
    for (long seed = 1; seed <= 50_000; seed++) {
      var random = new Random(seed);
      double value = (0.02 + random.nextDouble()) * Math.pow(10, random.nextInt(14));
      value = seed % 3 == 0 ? (float) value : seed % 3 == 1 ? -value : value;
      int state = decimal.of(value, true);
      String text = new Decimal(decimal.unscaled, state).toString();
      assertThat(Double.parseDouble(text)).as("seed %d: %s", seed, text).isEqualTo(value);
    }
    assertThat(decimal.of(1e-30, true)).isEqualTo(2);
    assertThat(decimal.unscaled).isZero();
    int zero = decimal.of(-0.0f, false);
    assertThat(new Decimal(decimal.unscaled, zero).toString()).isEqualTo("-0");
    assertThat(decimal.of(Double.NaN, true)).isEqualTo(BinaryDecimal.NONE);
    assertThat(decimal.of(FILL, false)).isEqualTo(BinaryDecimal.NONE);
  }

  /** Counts read off with SciPy's netcdf_file. */
  @Test
  void a_real_hour_of_madis() {
    byte[] file = RealFiles.read(RealFiles.MADIS);
    Collected all = Collected.of(file);

    assertThat(all.rejects).isEmpty();
    assertThat(all.rowCount()).isEqualTo(16_912);
    var stations = new HashSet<String>();
    var ids = new HashSet<String>();
    var networks = new HashSet<String>();
    Map<String, Integer> present = new TreeMap<>();
    Map<String, Integer> flags = new TreeMap<>();
    for (ObservationBatch batch : all.batches) {
      batch
          .stations()
          .forEach(key -> {
            stations.add(key.toString());
            ids.add(key.station());
            networks.add(key.network());
          });
      for (ColumnVector vector : batch.columns()) {
        for (int row = 0; row < batch.rows(); row++) {
          if (vector.states()[row] > CellState.ABSENT) {
            String label = VariableDictionary.label(vector.column());
            present.merge(label, 1, Integer::sum);
            if (label.startsWith("air_temperature_qc")) {
              flags.merge(Collected.cell(vector, row), 1, Integer::sum);
            }
          }
        }
      }
    }
    assertThat(stations).hasSize(6_513);
    assertThat(ids).hasSize(6_363);
    assertThat(networks).hasSize(25).contains("APRSWXNET", "DDMET", "GPSMET");
    assertThat(present)
        .containsEntry("SLAT", 16_912)
        .containsEntry("RELH", 13_251) // and three of 655.35 %
        .containsEntry("wind_speed[m/s]", 14_564)
        .containsEntry("road_surface_temperature[K]#3", 106);
    // 15,854 numbers, of which some are -9999 degrees Celsius in kelvin.
    assertThat(present.get("air_temperature[K]")).isBetween(15_840, 15_854);
    assertThat(flags).containsEntry("V", 13_622).containsEntry("S", 1_259);
  }
}
