package org.mesohub.format.source.madis;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.mesohub.format.Collected;
import org.mesohub.format.FormatException;
import org.mesohub.format.FormatReader;
import org.mesohub.format.FormatReaders;
import org.mesohub.format.NetcdfFile;
import org.mesohub.format.ReaderOptions;
import org.mesohub.format.RealFiles;
import org.mesohub.format.read.ForwardingSink;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.VariableDictionary;

@Tag("long")
class ProviderTableTest {
  private static final String RAIN = "lwe_thickness_of_precipitation_amount[mm]";
  private static final String GLOBAL = "surface_downwelling_shortwave_flux_in_air[W/m2]";
  private static final String DIRECT = "surface_direct_downwelling_shortwave_flux_in_air[W/m2]";
  private static final String DIFFUSE = "surface_diffuse_downwelling_shortwave_flux_in_air[W/m2]";

  /** Written by providers.py. */
  private static byte[] file(int version) throws IOException {
    try (var in = ProviderTableTest.class.getResourceAsStream("providers" + version + ".nc.gz")) {
      return RealFiles.unzip(in.readAllBytes());
    }
  }

  private static Set<String> row(String station, String rain, String radiation, String... more) {
    var cells = new HashSet<>(List.of(more));
    cells.addAll(List.of(station, "2005-06-21T08:00:00Z", rain + "=2.5", radiation + "=300"));
    return cells;
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 4})
  void each_value_is_stored_under_the_period_and_kind_of_its_provider(int version)
      throws IOException {
    byte[] file = file(version);
    for (int piece : new int[] {1, 7, 4_099, file.length}) {
      Collected all =
          Collected.of(
              ReaderOptions.DEFAULTS,
              reader -> {
                for (int at = 0; at < file.length; at += piece) {
                  reader.feed(file, at, Math.min(piece, file.length - at));
                }
              });

      assertThat(all.rows().stream().map(row -> Set.of(row.split(" "))))
          .containsExactly(
              row(
                  "Local/S0",
                  "precipitation_since_local_midnight[mm]",
                  DIRECT,
                  "precipitation_since_local_midnight_qc[]!text=Q"),
              row("Utc/S1", "precipitation_since_0000_utc[mm]", DIFFUSE + "/900s"),
              row("Day/S2", RAIN + "/86400s", GLOBAL + "/3600s"),
              row("Unknown/S3", RAIN, GLOBAL),
              row("Group/S4", RAIN + "/3600s", GLOBAL),
              row("Group/S5", RAIN, GLOBAL),
              row("Novel/S6", RAIN + "/600s", DIRECT + "/60s"),
              row("Odd/S7", RAIN, GLOBAL),
              row("Unlisted/S8", RAIN, GLOBAL));
      assertThat(all.warnings).singleElement().asString().contains("code1PST = 30");
    }
  }

  @Test
  void every_new_column_is_announced_with_its_former_one() throws IOException {
    var moves = new ArrayList<String>();
    var sink =
        new ForwardingSink(new Collected()) {
          @Override
          public void moved(Column former, Column current) {
            moves.add(VariableDictionary.label(former) + " " + VariableDictionary.label(current));
          }
        };
    byte[] file = file(3);
    FormatReader reader = FormatReaders.detect(ReaderOptions.DEFAULTS, sink);
    reader.read(file);

    assertThat(moves)
        .hasSize(10)
        .contains(
            RAIN + " " + RAIN + "/86400s",
            GLOBAL + " " + DIRECT,
            "lwe_thickness_of_precipitation_amount_qc[]!text"
                + " precipitation_since_local_midnight_qc[]!text");
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 4})
  void damaged_tables_are_format_exceptions(int version) throws IOException {
    byte[] whole = file(version);
    for (long seed = 1; seed <= 300; seed++) {
      var random = new Random(seed);
      byte[] damaged = whole.clone();
      for (int i = random.nextInt(4); i >= 0; i--) {
        damaged[8 + random.nextInt(version == 3 ? 1_200 : 20_000)] = (byte) random.nextInt(256);
      }
      try {
        Collected.of(damaged);
      } catch (FormatException e) {
        assertThat(e.getMessage()).as("seed %d", seed).isNotBlank();
      } catch (RuntimeException | Error e) {
        throw new AssertionError("seed " + seed, e);
      }
    }
  }

  @Test
  void an_unknown_unit_is_kept_as_written() {
    Collected all =
        Collected.of(
            new NetcdfFile(1)
                .variable("stationId", NetcdfFile.CHAR, 6)
                .variable("dataProvider", NetcdfFile.CHAR, 11)
                .variable("observationTime", NetcdfFile.DOUBLE, 1)
                .variable("temperature", NetcdfFile.FLOAT, 1, "units", "rankine")
                .record(
                    "stationId",
                    "A",
                    "dataProvider",
                    "P",
                    "observationTime",
                    0.0,
                    "temperature",
                    500f)
                .bytes());

    assertThat(all.rows()).containsExactly("P/A 1970-01-01T00:00:00Z air_temperature[rankine]=500");
    assertThat(all.warnings).singleElement().asString().contains("'rankine'");
  }

  /** Counted with SciPy's netcdf_file. */
  @Test
  void a_real_hour_of_madis() {
    Collected all = Collected.of(RealFiles.read(RealFiles.MADIS));
    Map<String, Integer> present = new TreeMap<>();
    for (ObservationBatch batch : all.batches) {
      for (ColumnVector vector : batch.columns()) {
        for (int row = 0; row < batch.rows(); row++) {
          present.merge(
              VariableDictionary.label(vector.column()),
              vector.isPresent(row) ? 1 : 0,
              Integer::sum);
        }
      }
    }

    assertThat(all.warnings).isEmpty();
    assertThat(present)
        .containsEntry("precipitation_since_local_midnight[mm]", 5_971)
        .containsEntry(RAIN + "/86400s", 1_748)
        .containsEntry("precipitation_since_0000_utc[mm]", 124)
        .containsEntry(RAIN, 453)
        .containsEntry(DIRECT, 1_427)
        .containsEntry(DIRECT + "/300s", 514)
        .containsEntry(DIRECT + "/900s", 112)
        .containsEntry(GLOBAL, 39);
  }
}
