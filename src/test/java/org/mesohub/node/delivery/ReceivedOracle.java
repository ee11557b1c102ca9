package org.mesohub.node.delivery;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** What a recipient knows once it has loaded its CSV files in the order of their names. */
final class ReceivedOracle {
  private ReceivedOracle() {}

  /** The files of a folder that are whole, by name. */
  static SortedMap<String, String> files(Path folder) {
    var files = new TreeMap<String, String>();
    try (Stream<Path> all = Files.list(folder)) {
      for (Path file : all.filter(one -> !one.getFileName().toString().startsWith(".")).toList()) {
        files.put(
            file.getFileName().toString(),
            new String(Files.readAllBytes(file), StandardCharsets.UTF_8));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return files;
  }

  /** By network, station and time, the values of the last row. No cell may have a comma. */
  static Map<List<String>, Map<String, String>> rows(Collection<String> files) {
    var rows = new HashMap<List<String>, Map<String, String>>();
    for (String file : files) {
      List<String[]> lines = file.lines().map(line -> line.split(",", -1)).toList();
      for (String[] cells : lines.subList(1, lines.size())) {
        var values = new TreeMap<String, String>();
        for (int at = 3; at < cells.length; at++) {
          values.put(lines.get(0)[at], cells[at]);
        }
        values.values().removeIf(String::isEmpty);
        rows.put(List.of(cells[0], cells[1], cells[2]), values);
      }
    }
    return rows;
  }
}
