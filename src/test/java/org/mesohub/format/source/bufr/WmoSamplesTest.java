package org.mesohub.format.source.bufr;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.mesohub.SharedData;
import org.mesohub.format.Collected;
import org.mesohub.format.ReaderOptions;
import org.mesohub.format.SourceHints;
import org.mesohub.format.source.synop.Quantity;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.Timestamps;
import org.mesohub.observation.ValueKind;

/** Real messages against what ecCodes decodes, and against the SYNOP that one file was made of. */
class WmoSamplesTest {
  /** The last columns of expected.csv. */
  private static final List<Quantity> EXPECTED =
      List.of(
          Quantity.LATITUDE,
          Quantity.LONGITUDE,
          Quantity.TEMPERATURE,
          Quantity.DEW_POINT,
          Quantity.HUMIDITY,
          Quantity.PRESSURE,
          Quantity.SEA_LEVEL_PRESSURE,
          Quantity.DIRECTION,
          Quantity.SPEED);

  private record Row(String station, String time, Map<Column, Double> cells) {
    /** In BUFR's unit, at any level. */
    List<Double> values(Quantity quantity) {
      String unit = quantity.column().unit();
      return cells.entrySet().stream()
          .filter(cell -> cell.getKey().variable().equals(quantity.column().variable()))
          .map(Map.Entry::getValue)
          .map(v -> unit.equals("Cel") ? v + 273.15 : unit.equals("mbar") ? v * 100 : v)
          .toList();
    }
  }

  private static Collected read(String name) throws IOException {
    Path file = SharedData.file(name);
    byte[] bytes = Files.readAllBytes(file);
    SourceHints hints = SourceHints.NONE.withName(file.getFileName().toString());
    return Collected.of(
        ReaderOptions.DEFAULTS.withHints(hints), reader -> reader.feed(bytes, 0, bytes.length));
  }

  private static List<Row> rows(Collected read) {
    var rows = new ArrayList<Row>();
    for (ObservationBatch batch : read.batches) {
      for (int row = 0; row < batch.rows(); row++) {
        var cells = new HashMap<Column, Double>();
        for (ColumnVector vector : batch.columns()) {
          if (vector.isPresent(row) && vector.column().kind() == ValueKind.DECIMAL) {
            cells.put(vector.column(), Double.valueOf(Collected.cell(vector, row)));
          }
        }
        String time = Timestamps.format(batch.timeMicros()[row]);
        rows.add(new Row(batch.stationAt(row).station(), time, cells));
      }
    }
    return rows;
  }

  @Test
  void every_subset_has_the_values_of_eccodes() throws IOException {
    Map<String, List<String[]>> files =
        Files.readAllLines(SharedData.file("bufr/expected.csv")).stream()
            .skip(1)
            .map(line -> line.split(",", -1))
            .collect(Collectors.groupingBy(fields -> fields[0]));
    int compared = 0;
    for (Map.Entry<String, List<String[]>> file : files.entrySet()) {
      Collected read = read("bufr/" + file.getKey());
      assertThat(read.reasons()).allMatch(reason -> reason.contains("local tables"));
      Set<String> refused =
          read.rejects.stream().map(reject -> "" + reject.line()).collect(Collectors.toSet());
      List<Row> rows = rows(read);
      for (String[] expected : file.getValue()) {
        if (!refused.contains(expected[1])
            && !String.join("", List.of(expected).subList(13, 20)).isEmpty()) {
          assertThat(rows).as(String.join(",", expected)).anyMatch(row -> matches(row, expected));
          compared++;
        }
      }
    }
    assertThat(compared).isGreaterThan(160);
  }

  private static boolean matches(Row row, String[] expected) {
    Object[] time = List.of(expected).subList(6, 11).stream().map(Integer::valueOf).toArray();
    boolean same =
        row.time().equals("%d-%02d-%02dT%02d:%02d:00Z".formatted(time))
            && (expected[3].isEmpty()
                ? row.station().endsWith(expected[5])
                : row.station()
                    .equals(
                        "%02d%03d"
                            .formatted(
                                Integer.valueOf(expected[3]), Integer.valueOf(expected[4]))));
    for (int i = 0; i < EXPECTED.size() && same; i++) {
      String value = expected[11 + i];
      same =
          value.isEmpty()
              || row.values(EXPECTED.get(i)).stream()
                  .anyMatch(found -> Math.abs(found - Double.parseDouble(value)) < 1e-4);
    }
    return same;
  }

  @Test
  void a_synop_bulletin_and_its_twin_have_the_same_stations_columns_and_values()
      throws IOException {
    List<Row> synop = rows(read("synop/A_SMRO01YRBK211200_C_EDZW_20220321120500_12524785.txt"));
    List<Row> bufr = rows(read("bufr/romania_20220321_1200.bufr"));
    assertThat(synop).hasSize(23).hasSameSizeAs(bufr);
    for (int i = 0; i < synop.size(); i++) {
      Row text = synop.get(i);
      Row binary = bufr.get(i);
      assertThat(binary.station() + binary.time()).isEqualTo(text.station() + text.time());
      // The converter added positions and humidity, and dropped section 2.
      Quantity.POSITION.forEach(position -> binary.cells().remove(position.column()));
      binary.cells().remove(Quantity.HUMIDITY.column());
      text.cells().remove(Quantity.WATER_TEMPERATURE.column());
      if (text.station().equals("15360")) {
        // It lost most of section 3 of this report, whose anemometer is at the unusual 3 m.
        assertThat(binary.values(Quantity.TEMPERATURE))
            .isEqualTo(text.values(Quantity.TEMPERATURE));
        assertThat(binary.values(Quantity.SPEED)).isEqualTo(text.values(Quantity.SPEED));
      } else {
        assertThat(binary.cells()).as(text.station()).isEqualTo(text.cells());
      }
    }
  }
}
