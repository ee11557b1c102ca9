package org.mesohub.node.released;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;

/**
 * How an input was stored.
 *
 * @param options of the put, as in its URL; {@code mapping} stands for the input's mapping
 */
record Reading(String options, Content content) {
  private static final String REFUSED = "refused";
  private static final String HEADING = "input\toptions\trows\ttimes\tvalues\tcolumns";

  /** Reads what a release stored of each input; empty where it refused the input. */
  static Map<Input, Optional<Reading>> recorded(String version) throws IOException {
    var readings = new LinkedHashMap<Input, Optional<Reading>>();
    List<String> lines = Files.readAllLines(file(version));
    for (String line : lines.subList(1, lines.size())) {
      String[] fields = line.split("\t", -1);
      readings.put(
          new Input(fields[0]),
          fields[1].equals(REFUSED) ? Optional.empty() : Optional.of(parse(fields)));
    }
    return readings;
  }

  private static Reading parse(String[] fields) {
    var columns = new TreeSet<>(List.of(fields[5].split(" ")));
    columns.remove("");
    return new Reading(
        fields[1], new Content(Long.parseLong(fields[2]), fields[3], fields[4], columns));
  }

  static void write(String version, Map<Input, Optional<Reading>> readings) throws IOException {
    var lines = new ArrayList<>(List.of(HEADING));
    readings.forEach((input, reading) -> lines.add(input + "\t" + text(reading)));
    Files.write(file(version), lines);
  }

  static String text(Optional<Reading> reading) {
    return reading.map(Reading::toString).orElse(REFUSED);
  }

  private static Path file(String version) {
    return Corrections.FOLDER.resolve("files-" + version + ".tsv");
  }

  @Override
  public String toString() {
    return String.join(
        "\t",
        options,
        Long.toString(content.rows()),
        content.times(),
        content.values(),
        String.join(" ", content.columns()));
  }
}
