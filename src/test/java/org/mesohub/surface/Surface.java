package org.mesohub.surface;

import static org.assertj.core.api.Assertions.fail;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * One part of what users may rely on, as entries in groups: the fields of each message, the flags
 * of each command. Its baseline is a sorted text file with the entries indented below their group.
 */
public final class Surface {
  private static final Path BASELINES = Path.of("src/test/resources/surface");
  private static final String INDENT = "  ";

  private record Entry(String group, String text) {}

  private final Map<String, Set<String>> groups = new TreeMap<>();
  private final Set<Entry> provided = new HashSet<>();
  private final Set<Entry> obligations = new HashSet<>();

  /** Adds a group that may have no entries. */
  void add(String group) {
    groups.computeIfAbsent(group, first -> new TreeSet<>());
  }

  /** Adds an entry that the baseline must have. */
  void add(String group, String entry) {
    add(group);
    groups.get(group).add(entry);
    satisfy(group, entry);
  }

  /** Satisfies an entry if the baseline has it, as an inherited method does for a declared one. */
  void satisfy(String group, String entry) {
    provided.add(new Entry(group, entry));
  }

  /** Adds something that users must supply, and that a released group therefore cannot gain. */
  void require(String group, String entry) {
    add(group, entry);
    obligations.add(new Entry(group, entry));
  }

  /**
   * Fails if this differs from the named baseline. With {@code -Dsurface.add=true}, compatible
   * additions are written to the baseline instead. No line is ever removed.
   */
  public void check(String baseline) throws IOException {
    check(BASELINES.resolve(baseline), Boolean.getBoolean("surface.add"));
  }

  void check(Path baseline, boolean add) throws IOException {
    Surface released = read(baseline);
    var missing = new ArrayList<String>();
    released.groups.forEach((group, entries) -> {
      if (groups.containsKey(group)) {
        entries.stream()
            .filter(entry -> !provided.contains(new Entry(group, entry)))
            .forEach(entry -> missing.add(group + ": " + entry));
      } else {
        missing.add(group);
      }
    });

    var required = new ArrayList<String>();
    var added = new ArrayList<String>();
    groups.forEach((group, entries) -> {
      Set<String> known = released.groups.get(group);
      if (known == null) {
        added.add(group);
        released.groups.put(group, entries);
        return;
      }
      for (String entry : entries) {
        if (known.add(entry)) {
          boolean breaks = obligations.contains(new Entry(group, entry));
          (breaks ? required : added).add(group + ": " + entry);
        }
      }
    });

    String breaks =
        section(
                "Released, but missing or changed. Restore it, or delete its line and give the upgrade step in the changelog:",
                missing)
            + section(
                "New and mandatory, which breaks existing users. Give it a default:", required);
    if (add && breaks.isEmpty()) {
      released.write(baseline);
    } else if (!breaks.isEmpty() || !added.isEmpty()) {
      String advice = "New. Release it by running this test with -Dsurface.add=true:";
      fail("The product differs from " + baseline + ".\n" + breaks + section(advice, added));
    }
  }

  /** The sorted entries of each group of the named baseline. */
  public static Map<String, Set<String>> released(String baseline) throws IOException {
    return read(BASELINES.resolve(baseline)).groups;
  }

  private static String section(String heading, List<String> lines) {
    return lines.isEmpty() ? "" : heading + "\n" + String.join("\n", lines).indent(2);
  }

  private static Surface read(Path file) throws IOException {
    var surface = new Surface();
    String group = "";
    for (String line : Files.readAllLines(file)) {
      if (line.startsWith(INDENT)) {
        surface.add(group, line.strip());
      } else {
        group = line;
        surface.add(group);
      }
    }
    return surface;
  }

  private void write(Path file) throws IOException {
    var text = new StringBuilder();
    groups.forEach((group, entries) -> {
      text.append(group).append('\n');
      entries.forEach(entry -> text.append(INDENT).append(entry).append('\n'));
    });
    Files.writeString(file, text);
  }
}
