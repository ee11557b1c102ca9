package org.mesohub.node.backup.folder;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * One backup of a folder. Its text extends the label of format 1 with lines that earlier releases
 * ignore.
 *
 * @param number counts the backups into the folder from 1
 * @param taken when the backup began, by the client's clock
 * @param leftOut the lines that say what {@code --skip-damaged} omitted; empty if complete
 */
public record Generation(long number, Instant taken, BackupLabel label, List<String> leftOut) {
  private static final String LEFT_OUT = "left-out: ";

  public String text() {
    return label.text()
        + ("generation: " + number + "\n")
        + ("taken: " + taken + "\n")
        + leftOut.stream().map(line -> LEFT_OUT + line + "\n").collect(Collectors.joining());
  }

  /**
   * Empty for a label from before generations.
   *
   * @throws IllegalArgumentException with the name of the invalid line
   */
  static Optional<Generation> parse(String text) {
    BackupLabel label = BackupLabel.parse(text);
    Map<String, String> values = BackupLabel.values(text);
    if (!values.containsKey("generation")) {
      return Optional.empty();
    }
    return Optional.of(
        new Generation(
            BackupLabel.value(values, "generation", Long::parseLong),
            BackupLabel.value(values, "taken", Instant::parse),
            label,
            text.lines()
                .filter(line -> line.startsWith(LEFT_OUT))
                .map(line -> line.substring(LEFT_OUT.length()))
                .toList()));
  }

  Generation withNumber(long other) {
    return new Generation(other, taken, label, leftOut);
  }
}
