package org.mesohub.cli.write;

import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.mesohub.cli.terminal.CliException;

/** A set of commit numbers, written as {@code 5-7,9}. */
final class CommitRanges {
  private static final Pattern RANGE = Pattern.compile("(\\d{1,18})(?:-(\\d{1,18}))?");

  /** The last commit of each range by its first; ranges neither overlap nor touch. */
  private final TreeMap<Long, Long> ranges = new TreeMap<>();

  /** Reads the value of {@code --commit}. */
  static CommitRanges parse(String text) {
    var commits = new CommitRanges();
    for (String part : text.split(",", -1)) {
      Matcher range = RANGE.matcher(part);
      long first = range.matches() ? Long.parseLong(range.group(1)) : 0;
      long last = first == 0 || range.group(2) == null ? first : Long.parseLong(range.group(2));
      if (first == 0 || last < first) {
        throw CliException.usage(
            "--commit " + text + ": expected a positive number, or a list such as 5-7,9");
      }
      commits.add(first, last);
    }
    return commits;
  }

  /** Both ends are inclusive. */
  void add(long first, long last) {
    long from = first;
    long to = last;
    for (Map.Entry<Long, Long> near = ranges.floorEntry(last + 1);
        near != null && near.getValue() >= first - 1;
        near = ranges.floorEntry(last + 1)) {
      from = Math.min(from, near.getKey());
      to = Math.max(to, near.getValue());
      ranges.remove(near.getKey());
    }
    ranges.put(from, to);
  }

  long size() {
    return ranges.entrySet().stream().mapToLong(r -> r.getValue() - r.getKey() + 1).sum();
  }

  void forEachNewestFirst(LongConsumer action) {
    ranges
        .descendingMap()
        .forEach((first, last) -> {
          for (long commit = last; commit >= first; commit--) {
            action.accept(commit);
          }
        });
  }

  @Override
  public String toString() {
    return ranges.entrySet().stream()
        .map(r -> r.getKey() + (r.getKey().equals(r.getValue()) ? "" : "-" + r.getValue()))
        .collect(Collectors.joining(","));
  }
}
