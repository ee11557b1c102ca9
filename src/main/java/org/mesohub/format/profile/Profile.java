package org.mesohub.format.profile;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.mesohub.Internal;
import org.mesohub.format.FormatException;
import org.mesohub.format.table.mapping.ColumnMapping;

/** A named mapping. Several profiles share a name if a format has variants. */
@Internal
public record Profile(String name, ColumnMapping mapping) {
  private static final Pattern NAME = Pattern.compile("[a-z0-9][a-z0-9_-]{0,63}");
  private static final Pattern SECTION = Pattern.compile("\\[([^\\[\\]]*)]");

  /**
   * The profiles of a file. Each {@code [name]} begins one, which also has the lines above the
   * first; a file without any is one profile.
   *
   * @throws FormatException that names the line
   */
  public static List<Profile> parse(String fileName, String text) {
    List<String> lines = text.replace("\uFEFF", "").lines().toList();
    List<Integer> starts =
        IntStream.range(0, lines.size())
            .filter(i -> SECTION.matcher(lines.get(i).strip()).matches())
            .boxed()
            .toList();
    if (starts.isEmpty()) {
      return List.of(of(fileName, text));
    }
    List<Profile> profiles = new ArrayList<>();
    for (int i = 0; i < starts.size(); i++) {
      int start = starts.get(i);
      int end = i + 1 < starts.size() ? starts.get(i + 1) : lines.size();
      // Other sections become blank lines, so that errors have the file's line numbers.
      List<String> own = new ArrayList<>(lines.subList(0, end));
      Collections.fill(own.subList(starts.get(0), start + 1), "");
      String section = lines.get(start).strip();
      profiles.add(of(section.substring(1, section.length() - 1), String.join("\n", own)));
    }
    return profiles;
  }

  private static Profile of(String name, String text) {
    if (!NAME.matcher(name).matches()) {
      throw new FormatException(
          "the name '" + name + "' is invalid; use lower-case letters, digits, - and _");
    }
    ColumnMapping mapping = ColumnMapping.parse(text);
    if (!mapping.describesColumns() && mapping.source().question().isEmpty()) {
      throw new FormatException(
          "'" + name + "' maps no columns; add 'time = COLUMN' and a line for each variable");
    }
    return new Profile(name, mapping);
  }

  /**
   * Whether it has rules, and each matches the beginning of some line.
   *
   * @param failed collects the rules that these lines do not match, because variants share rules
   */
  boolean recognizes(List<String> lines, Set<String> failed) {
    List<Pattern> rules = mapping.source().matches();
    for (Pattern rule : rules) {
      if (failed.contains(rule.pattern())
          || lines.stream().map(rule.matcher("")::reset).noneMatch(Matcher::lookingAt)) {
        failed.add(rule.pattern());
        return false;
      }
    }
    return !rules.isEmpty();
  }
}
