package org.mesohub.cli.write;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.mesohub.proto.v1.PutResponse;

/** Notices that successive puts read a heading as different variables or units. Thread-safe. */
final class ReadingChanges {
  /** The node's note on a column, whose interval may depend on the number of rows. */
  private static final Pattern COLUMN = Pattern.compile("('.+') is (\\w+\\[\\S*])\\S*");

  private record Reading(String column, String input) {}

  private final Map<String, Reading> latest = new HashMap<>();

  /** Records how an input was read, and returns a warning for each heading that has changed. */
  synchronized List<String> add(String input, PutResponse done, String remedy) {
    Map<String, Reading> before = Map.copyOf(latest);
    done.getNotesList().stream()
        .map(COLUMN::matcher)
        .filter(Matcher::matches)
        .forEach(note -> latest.put(note.group(1), new Reading(note.group(2), input)));
    return latest.entrySet().stream()
        .<String>mapMulti(
            (now, warnings) -> {
              Reading old = before.get(now.getKey());
              if (old != null && !old.column.equals(now.getValue().column)) {
                warnings.accept(
                    "%s is read as %s here, but stays %s in %s; if one is wrong, %s"
                        .formatted(
                            now.getKey(), now.getValue().column, old.column, old.input, remedy));
              }
            })
        .toList();
  }
}
