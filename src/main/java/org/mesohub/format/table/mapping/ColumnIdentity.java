package org.mesohub.format.table.mapping;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.mesohub.format.table.heading.Heading;
import org.mesohub.format.table.heading.UnitNames;

/**
 * What identifies a column in all files of a table, while columns are added and loggers replaced.
 *
 * @param name its heading in lower case, without serial numbers and unit
 * @param rank its place among the columns with that name, from 0
 * @param count the number of those columns
 */
public record ColumnIdentity(String name, int rank, int count) {
  /** How a mapping names a column by its position. */
  public static final Pattern POSITION = Pattern.compile("\\$[1-9][0-9]{0,4}");

  private static final Pattern FIRST_WORD_END = Pattern.compile("[\\s\\h(\\[,]");

  /** The {@link #name} of a heading. */
  public static String name(String heading) {
    return Heading.lastingPart(heading).toLowerCase(Locale.ROOT);
  }

  /**
   * That of a column which is named by heading or position; empty if the table lacks its heading.
   */
  public static Optional<ColumnIdentity> of(String reference, List<String> headings) {
    int index =
        POSITION.matcher(reference).matches()
            ? Integer.parseInt(reference.substring(1)) - 1
            : headings.indexOf(reference);
    if (index < 0
        || index >= headings.size()
        || headings.get(index).isEmpty()
        || POSITION.matcher(headings.get(index)).matches()) {
      return Optional.empty();
    }
    String name = name(headings.get(index));
    List<Integer> equal = indexes(name, headings);
    return equal.contains(index)
        ? Optional.of(new ColumnIdentity(name, equal.indexOf(index), equal.size()))
        : Optional.empty();
  }

  /** Whether only the headings of its own file show which column a reference means. */
  public static boolean needsRank(String reference, List<String> headings) {
    return POSITION.matcher(reference).find()
        || (!name(reference).equalsIgnoreCase(reference)
            && indexes(name(reference), headings).size() > 1);
  }

  /** The indexes of the columns with a name. */
  public static List<Integer> indexes(String name, List<String> headings) {
    // The first word is never a unit, and spares a wide table the parsing of most headings.
    String start = FIRST_WORD_END.split(name, 2)[0];
    return IntStream.range(0, headings.size())
        .filter(index -> headings.get(index).toLowerCase(Locale.ROOT).startsWith(start))
        .filter(index -> name(headings.get(index)).equals(name))
        .boxed()
        .toList();
  }

  /** Its index in another file; empty if that has more or fewer columns of its name. */
  public Optional<Integer> indexIn(List<String> headings) {
    List<Integer> equal = indexes(name, headings);
    return equal.size() == count ? Optional.of(equal.get(rank)) : Optional.empty();
  }

  /** The code of the unit that a heading states, if it is one of the same quantity as another. */
  public static Optional<String> statedUnit(String heading, String like) {
    return UnitNames.code(Heading.of(heading).unit(), like);
  }

  /** Whether two headings state different units. */
  public static boolean differInUnit(String heading, String other) {
    return !Heading.of(heading).unit().equals(Heading.of(other).unit());
  }
}
