package org.mesohub.format.table.mapping;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.mesohub.format.table.heading.Heading;

/**
 * What identifies a column in all files of a table, while columns are added and loggers replaced.
 *
 * @param name its heading in lower case, without serial numbers
 * @param rank its place among the columns with that name, from 0
 * @param count the number of those columns
 */
public record ColumnIdentity(String name, int rank, int count) {
  /** How a mapping names a column by its position. */
  public static final Pattern POSITION = Pattern.compile("\\$[1-9][0-9]{0,4}");

  /** The {@link #name} of a heading. */
  public static String name(String heading) {
    return Heading.withoutSerialNumbers(heading).toLowerCase(Locale.ROOT);
  }

  /** That of the column at a position such as {@code $2}; empty if it has no heading. */
  public static Optional<ColumnIdentity> at(String position, List<String> headings) {
    int index =
        POSITION.matcher(position).matches() ? Integer.parseInt(position.substring(1)) - 1 : -1;
    if (index < 0
        || index >= headings.size()
        || headings.get(index).isEmpty()
        || POSITION.matcher(headings.get(index)).matches()) {
      return Optional.empty();
    }
    String name = name(headings.get(index));
    List<Integer> equal = indexes(name, headings);
    return Optional.of(new ColumnIdentity(name, equal.indexOf(index), equal.size()));
  }

  /** The indexes of the columns with a name. */
  public static List<Integer> indexes(String name, List<String> headings) {
    return IntStream.range(0, headings.size())
        .filter(index -> name(headings.get(index)).equals(name))
        .boxed()
        .toList();
  }

  /** The indexes that it may have in another file: all of its name, if one of them is gone. */
  public List<Integer> indexesIn(List<String> headings) {
    List<Integer> equal = indexes(name, headings);
    return isCompleteIn(headings) ? List.of(equal.get(rank)) : equal;
  }

  /** Whether another file has as many columns of its name, so that its rank still holds. */
  public boolean isCompleteIn(List<String> headings) {
    return indexes(name, headings).size() >= count;
  }
}
