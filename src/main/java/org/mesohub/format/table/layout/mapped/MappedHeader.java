package org.mesohub.format.table.layout.mapped;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.FormatException;
import org.mesohub.format.table.CellKinds;
import org.mesohub.format.table.Table;
import org.mesohub.format.table.TableRow;
import org.mesohub.format.table.TableSample;
import org.mesohub.format.table.mapping.ColumnMapping;
import org.mesohub.format.table.mapping.ColumnMapping.Role;

/**
 * Finds the table that a mapping describes: its heading is the first record with all columns that
 * the mapping names.
 */
record MappedHeader(ColumnMapping mapping, boolean isProfile) {
  private static final int HEADING_CHARS_SHOWN = 300;

  /** Rows of units and processing that may follow a heading. */
  private static final int HEADER_ROWS_MAX = 3;

  private static final int TITLE_ROWS_MAX = 2_000;

  Table table(TableSample sample) {
    List<String> references = references(!hasSomeKeys(sample));
    Table found;
    if (mapping.settings().hasHeading()) {
      boolean byPosition = references.stream().allMatch(name -> References.isPosition(name));
      found =
          sample.find(
              TITLE_ROWS_MAX,
              candidate ->
                  references.stream()
                          .allMatch(name -> References.find(joined(candidate), name) >= 0)
                      && (!byPosition
                          || mapping.isWide()
                          || candidate.names().stream().noneMatch(CellKinds::isValue)));
      if (found != null) {
        found =
            mapping.source().isHeadingContinued() ? MappedHeadings.continued(found) : joined(found);
      } else if (byPosition) {
        found = headless(sample, references);
      }
    } else {
      found = headless(sample, references);
    }
    if (found == null) {
      throw noHeading(sample, references);
    }
    return found.hasHeading() && !mapping.isStationList()
        ? withAddedColumns(withoutHeaderRows(found))
        : found;
  }

  Map<String, String> titles(Table table) {
    TableSample sample = table.sample();
    int lines = mapping.titles().templates().isEmpty() ? 0 : table.firstRow();
    Map<String, String> found =
        mapping
            .titles()
            .read(
                sample.rows().stream()
                    .limit(Math.min(lines, TITLE_ROWS_MAX))
                    .map(TableRow::cells)
                    .toList(),
                table.context().options().hints().name());
    found
        .entrySet()
        .removeIf(one ->
            mapping
                .columnMissing()
                .getOrDefault("{" + one.getKey() + "}", List.of())
                .contains(one.getValue()));
    return found;
  }

  /** Records may lack the keys of values. If they lack all, the mapping is not theirs. */
  private boolean hasSomeKeys(TableSample sample) {
    return sample.context().hasKeyedRecords
        && sample.find(keys ->
            mapping.values().keySet().stream().anyMatch(name -> References.find(keys, name) >= 0))
            != null;
  }

  /** The columns that the heading must have. */
  private List<String> references(boolean withValues) {
    return Stream.of(
            !withValues
                    || mapping.isLong()
                    || mapping.isWide()
                    || mapping.source().hasOptionalColumns()
                ? List.<String>of()
                : mapping.values().keySet(),
            mapping.roles().entrySet().stream()
                .filter(role -> !mapping.isOptional(role.getKey()))
                .flatMap(role -> role.getValue().stream())
                .toList(),
            mapping.timing().hoursColumn().isEmpty()
                ? List.<String>of()
                : List.of(mapping.timing().hoursColumn()),
            mapping.source().hasOptionalColumns() ? List.<String>of() : mapping.listed().keySet(),
            mapping.filters().keySet())
        .flatMap(names -> names.stream())
        .filter(name -> !name.equals(ColumnMapping.WILDCARD))
        .distinct()
        .toList();
  }

  /** The table whose headings are joined with the line above them, if the mapping says so. */
  private Table joined(Table lower) {
    return mapping.source().headingLines() == 1 ? lower : MappedHeadings.joined(lower);
  }

  /** A column that was added to a producer's table without a heading is no fault of each row. */
  private Table withAddedColumns(Table headed) {
    if (!isProfile
        || headed.paddedWidth() == headed.width()
        || headed.rows().isEmpty()
        || headed.rows().stream().anyMatch(row -> row.isEmptyFrom(headed.width()))) {
      return headed;
    }
    headed.warn(
        "the cells after column %d have no heading, and are not stored; if the rows are shifted, correct the file and put it again"
            .formatted(headed.width()));
    List<String> names = new ArrayList<>(headed.names());
    names.addAll(Collections.nCopies(headed.paddedWidth() - headed.width(), ""));
    return headed.withNames(names);
  }

  private @Nullable Table headless(TableSample sample, List<String> references) {
    for (int i = 0; i < sample.rows().size(); i++) {
      Table candidate = sample.withoutHeading(i);
      TableRow row = sample.rows().get(i);
      if (references.stream().allMatch(name -> References.find(candidate, name) >= 0)
          && !row.isComment()
          && row.hasValues()
          && mapping.roles().getOrDefault(Role.TIME, List.of()).stream()
              .limit(1)
              .allMatch(time ->
                  row.cell(References.find(candidate, time)).chars().anyMatch(Character::isDigit))
          && References.filter(mapping, candidate, false).test(row)) {
        return candidate;
      }
    }
    return null;
  }

  private Table withoutHeaderRows(Table headed) {
    Table rest = headed.withUnitRowIfAny();
    int time = References.find(headed, mapping.roles().getOrDefault(Role.TIME, List.of()).get(0));
    for (int i = 0; i < HEADER_ROWS_MAX; i++) {
      TableRow next = rest.next();
      if (next == null || next.cell(time).matches("(?s).*[0-9].*") || next.hasValues()) {
        break;
      }
      rest = rest.skipRow();
    }
    return rest;
  }

  private FormatException noHeading(TableSample sample, List<String> references) {
    Table likeliest = sample.likeliest();
    List<String> names = likeliest == null ? sample.rows().get(0).cells() : likeliest.names();
    String heading =
        String.join(String.valueOf(sample.separator()), names).replaceAll("\\p{Cntrl}", " ");
    List<String> absent =
        references.stream()
            .filter(name -> likeliest == null || References.find(likeliest, name) < 0)
            .toList();
    return new FormatException(
        "no line has all columns that the mapping names; %s; the likeliest heading is: %s; correct the mapping%s"
            .formatted(
                absent.isEmpty()
                    ? "no row matches its 'where'"
                    : "missing are: " + String.join(", ", absent),
                heading.substring(0, Math.min(heading.length(), HEADING_CHARS_SHOWN)),
                likeliest == null ? ", or name the columns $1, $2 and so on" : ""));
  }
}
