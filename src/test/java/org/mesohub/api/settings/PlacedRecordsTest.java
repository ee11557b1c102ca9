package org.mesohub.api.settings;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.mesohub.Seeds;
import org.mesohub.format.Recall;
import org.mesohub.format.SensorRecord;
import org.mesohub.observation.Column;

/** Each probe is recorded as a variable of its own, so a misplaced record shows. */
class PlacedRecordsTest {
  private record Probe(int number, String name, int serials) {
    String heading(int logger) {
      return switch (serials) {
        case 0 -> name;
        case 1 -> "%s (LGR S/N: %d)".formatted(name, logger);
        default -> "%s (LGR S/N: %d, SEN S/N: %d)".formatted(name, logger, number);
      };
    }

    Column column() {
      return Column.decimal("probe_" + number, 0, "");
    }
  }

  private static String reference(int index, List<String> headings) {
    return Collections.frequency(headings, headings.get(index)) > 1
        ? "$" + (index + 1)
        : headings.get(index);
  }

  @Test
  void aRecordReachesItsProbeOrIsAskedAboutAndNeverReachesAnother() {
    int asked = 0;
    for (int seed = 0; seed < Seeds.count(500, 1_500); seed++) {
      var random = new Random(seed);
      int serials = random.nextInt(3);
      List<Probe> first =
          IntStream.range(0, 2 + random.nextInt(6))
              .mapToObj(number -> new Probe(number, "T" + random.nextInt(4), serials))
              .toList();
      List<Probe> later = new ArrayList<>(first);
      if (random.nextBoolean()) {
        later.remove(random.nextInt(later.size()));
      }
      for (int added = random.nextInt(3); added > 0; added--) {
        later.add(random.nextInt(later.size() + 1), new Probe(-added, "new" + added, 0));
      }
      int logger = 1 + random.nextInt(2);
      List<String> recorded = first.stream().map(probe -> probe.heading(1)).toList();
      List<String> headings = later.stream().map(probe -> probe.heading(logger)).toList();
      Recall records =
          new Recall() {
            @Override
            public List<SensorRecord> sensors() {
              return first.stream()
                  .map(probe ->
                      SensorRecord.of(
                          reference(probe.number, recorded),
                          probe.column(),
                          BigDecimal.ONE,
                          SensorRecord.Basis.ANSWERED))
                  .toList();
            }
          };

      PlacedRecords placed = new PlacedRecords(records, recorded, headings, column -> true);

      for (int index = 0; index < later.size(); index++) {
        Probe probe = later.get(index);
        String reference = reference(index, headings);
        boolean lostItsTwin =
            (serials < 2 || logger > 1)
                && first.stream()
                    .anyMatch(one -> one.name.equals(probe.name) && !later.contains(one));
        List<Column> found =
            placed.sensors().stream()
                .filter(one -> one.heading().equals(reference))
                .map(SensorRecord::column)
                .toList();
        assertThat(found)
            .as("seed %d, %s", seed, reference)
            .isEqualTo(probe.number < 0 || lostItsTwin ? List.of() : List.of(probe.column()));
        assertThat(placed.rivals().containsKey(index)).as("seed %d", seed).isEqualTo(lostItsTwin);
        asked += lostItsTwin ? 1 : 0;
      }
    }
    assertThat(asked).isPositive();
  }
}
