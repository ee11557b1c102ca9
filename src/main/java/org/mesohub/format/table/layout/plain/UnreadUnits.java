package org.mesohub.format.table.layout.plain;

import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.table.Table;
import org.mesohub.format.table.TableRow;
import org.mesohub.format.table.layout.columns.Meaning;
import org.mesohub.format.table.mapping.GivenUnits;
import org.mesohub.observation.Column;
import org.mesohub.observation.Units;

/**
 * The units that a table names in text that the reader cannot place: a title, a further heading
 * row, or a column with the same word in every row. They set no unit, but withhold a proposal.
 */
final class UnreadUnits {
  private static final Pattern GAPS = Pattern.compile("[\\s,;:=()\\[\\]\"#]+|\\.(?!\\S)");
  private static final int WORDS_MAX = 1_000;

  private final Table table;
  private @Nullable List<String> words;

  UnreadUnits(Table table) {
    this.table = table;
  }

  /**
   * A likely meaning whose unit is inferred; without its default if the text names only other
   * units.
   */
  Meaning checked(Meaning meaning) {
    if (meaning.lacksUnit()) {
      return meaning;
    }
    Column column = meaning.column();
    List<String> named = words().stream().filter(word -> !unit(word, column).isEmpty()).toList();
    if (named.isEmpty()
        || named.stream()
            .anyMatch(word -> Units.conversion(unit(word, column), column.unit()).isIdentity())) {
      return meaning;
    }
    return new Meaning(
        Meaning.Certainty.POSSIBLE,
        column,
        meaning.factor(),
        meaning.reason() + ", but the file says '" + named.getFirst() + "'",
        meaning.alternatives(),
        meaning.former(),
        meaning.isDoubted());
  }

  private static String unit(String word, Column column) {
    return new GivenUnits(GivenUnits.ofWord(word), Map.of()).unitOf(column);
  }

  /** Without those of one or two letters, such as "in", which mostly mean something else. */
  private List<String> words() {
    if (words == null) {
      List<TableRow> below =
          table.sample().rows().subList(table.firstRow(), table.sample().rows().size());
      Stream<String> lines =
          Stream.concat(
                  table.preamble().stream(), below.stream().takeWhile(row -> !row.hasValues()))
              .flatMap(row -> row.cells().stream());
      Stream<String> constants =
          IntStream.range(0, table.width())
              .mapToObj(index -> table.values(index).stream().distinct().limit(2).toList())
              .filter(cells -> cells.size() == 1)
              .map(List::getFirst);
      words =
          Stream.concat(lines, constants)
              .flatMap(GAPS::splitAsStream)
              .filter(word -> word.length() > 2 || word.chars().anyMatch(c -> c > '~'))
              .distinct()
              .limit(WORDS_MAX)
              .filter(word -> !GivenUnits.ofWord(word).isEmpty())
              .toList();
    }
    return words;
  }
}
