package org.mesohub.format.table.mapping;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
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

  private static final Pattern PLACE_OF_UNIT = Pattern.compile("(?<=\\S) ?(?:\\(\\)|\\[]|, |- )$");
  private static final Pattern FIRST_WORD_END = Pattern.compile("[\\s\\h(\\[,]");

  /** The {@link #name} of a heading. */
  public static String name(String heading) {
    return PLACE_OF_UNIT
        .matcher(Heading.lastingPart(heading))
        .replaceFirst("")
        .toLowerCase(Locale.ROOT);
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

  /** Whether a line, or a reference, names a column by its position. */
  public static boolean isPositional(String text) {
    return POSITION.matcher(text).find();
  }

  /** A line with the positions that its columns have in another file; empty if one is not there. */
  public static Optional<String> moved(String line, List<String> recorded, List<String> headings) {
    Matcher position = POSITION.matcher(line);
    var moved = new StringBuilder();
    while (position.find()) {
      Optional<Integer> index =
          of(position.group(), recorded).flatMap(one -> one.indexIn(headings));
      if (index.isEmpty()) {
        return Optional.empty();
      }
      position.appendReplacement(moved, "\\$" + (index.get() + 1));
    }
    return Optional.of(position.appendTail(moved).toString());
  }

  /**
   * A heading's cell in the row of units, which follows the names as "name [unit]"; may be empty.
   */
  public static String unitCell(String heading, List<String> headings) {
    String start = heading + " [";
    return headings.stream()
        .filter(one -> one.startsWith(start) && one.endsWith("]"))
        .map(one -> one.substring(start.length(), one.length() - 1))
        .findFirst()
        .orElse("");
  }

  /** The only heading of another table that has the same text and unit, however they are spaced. */
  public static Optional<String> spelledAlike(
      String heading, List<String> headings, List<String> theirs) {
    String name = folded(heading);
    String unit = folded(unitCell(heading, headings));
    List<String> alike = theirs.stream().filter(one -> folded(one).equals(name)).toList();
    return alike.stream()
        .filter(one -> alike.size() == 1 && !name.isEmpty())
        .filter(one -> headings.stream().filter(own -> folded(own).equals(name)).count() == 1)
        .filter(one -> folded(unitCell(one, theirs)).equals(unit))
        .findFirst();
  }

  private static String folded(String heading) {
    return heading.toLowerCase(Locale.ROOT).replace("°", "").replace(" ", "");
  }

  /** Whether only the headings of its own file show which column a reference means. */
  public static boolean needsRank(String reference, List<String> headings) {
    return isPositional(reference)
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
        .filter(index -> !isUnitCell(headings.get(index), headings))
        .boxed()
        .toList();
  }

  private static boolean isUnitCell(String entry, List<String> headings) {
    int cut = entry.lastIndexOf(" [");
    return cut > 0 && entry.endsWith("]") && headings.contains(entry.substring(0, cut));
  }

  /** Its index in another file; empty if that has more or fewer columns of its name. */
  public Optional<Integer> indexIn(List<String> headings) {
    List<Integer> equal = indexes(name, headings);
    return equal.size() == count ? Optional.of(equal.get(rank)) : Optional.empty();
  }

  /** The unit that a heading states, in itself or in its cell of a row of units; may be empty. */
  public static String unit(String heading, String cell) {
    return Heading.of(heading, cell).unit();
  }

  /** The code of a stated unit, if it is one of the same quantity as another. */
  public static Optional<String> code(String unit, String like) {
    return UnitNames.code(unit, like);
  }
}
