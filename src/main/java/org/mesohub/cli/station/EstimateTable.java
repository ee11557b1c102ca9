package org.mesohub.cli.station;

import de.siegmar.fastcsv.reader.CsvParseException;
import de.siegmar.fastcsv.reader.CsvReader;
import de.siegmar.fastcsv.reader.CsvRecord;
import de.siegmar.fastcsv.reader.FieldMismatchStrategy;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.mesohub.cli.terminal.CliException;

/** Reads the file of {@code estimate --table}. Throws {@link CliException}. */
final class EstimateTable {
  private static final int BYTES_MAX = 4 << 20;
  private static final List<String> COLUMNS =
      List.of("network", "station", "variable", "time", "value", "unit", "reason");
  private static final Map<String, String> OTHER_NAMES =
      Map.of("at", "time", "date", "time", "var", "variable");

  /**
   * One estimate as it was typed. A text that the table lacks is empty.
   *
   * @param place begins a message about it
   */
  record Line(
      String place, String station, String variable, String time, String value, String reason) {}

  private EstimateTable() {}

  static List<Line> read(Path file) {
    List<CsvRecord> records = records(file, ',');
    String heading = records.isEmpty() ? "" : records.get(0).getField(0);
    char separator = heading.contains(";") ? ';' : heading.contains("\t") ? '\t' : ',';
    return lines(file, separator == ',' ? records : records(file, separator), separator == ';');
  }

  private static List<Line> lines(Path file, List<CsvRecord> records, boolean hasDecimalCommas) {
    List<String> names =
        records.stream()
            .limit(1)
            .flatMap(header -> header.getFields().stream())
            .map(name -> name.strip().toLowerCase(Locale.ROOT))
            .map(name -> OTHER_NAMES.getOrDefault(name, name))
            .toList();
    List<String> named = names.stream().filter(name -> !name.isEmpty()).toList();
    if (!COLUMNS.containsAll(named)
        || !named.containsAll(List.of("time", "value"))
        || Set.copyOf(named).size() < named.size()) {
      throw CliException.usage(
          "%s: its first line has the columns '%.200s'; give time and value, and any of network, station, variable, unit and reason, each once"
              .formatted(file, String.join(",", names)));
    }
    if (records.size() == 1) {
      throw CliException.usage(file + " has no estimates; add a line for each");
    }
    return records.stream()
        .skip(1)
        .map(record -> line(file, names, record, hasDecimalCommas))
        .toList();
  }

  private static Line line(
      Path file, List<String> names, CsvRecord record, boolean hasDecimalCommas) {
    String place = "%s, line %d: ".formatted(file, record.getStartingLineNumber());
    var cells = new HashMap<String, String>();
    COLUMNS.forEach(name -> cells.put(name, ""));
    for (int i = 0; i < record.getFieldCount(); i++) {
      String text = record.getField(i).strip();
      if (!text.isEmpty() && (i >= names.size() || names.get(i).isEmpty())) {
        throw CliException.usage(
            place
                + "a cell has no heading; write numbers with a point, and quote texts that have commas");
      }
      if (text.contains("\uFFFD")) {
        throw CliException.usage(place + "the text is not UTF-8; save the table as CSV UTF-8");
      }
      cells.put(i < names.size() ? names.get(i) : "", text);
    }
    UnaryOperator<String> cell = name -> cells.getOrDefault(name, "");
    String value = hasDecimalCommas ? cell.apply("value").replace(',', '.') : cell.apply("value");
    String network = cell.apply("network");
    return new Line(
        place,
        (network.isEmpty() ? "" : network + "/") + cell.apply("station"),
        cell.apply("variable"),
        cell.apply("time"),
        (value + " " + cell.apply("unit")).strip(),
        cell.apply("reason"));
  }

  /** Without the lines that have only separators, which spreadsheets write. */
  private static List<CsvRecord> records(Path file, char separator) {
    try {
      if (Files.size(file) > BYTES_MAX) {
        throw CliException.usage(file + " is larger than 4 MiB; divide it");
      }
      try (CsvReader<CsvRecord> reader =
          CsvReader.builder()
              .fieldSeparator(separator)
              .detectBomHeader(true)
              .extraFieldStrategy(FieldMismatchStrategy.IGNORE)
              .missingFieldStrategy(FieldMismatchStrategy.IGNORE)
              .ofCsvRecord(file)) {
        return reader.stream()
            .filter(record -> !String.join("", record.getFields()).isBlank())
            .toList();
      }
    } catch (IOException | UncheckedIOException | CsvParseException e) {
      throw CliException.usage("%s cannot be read as CSV (%s); check the file".formatted(file, e));
    }
  }
}
