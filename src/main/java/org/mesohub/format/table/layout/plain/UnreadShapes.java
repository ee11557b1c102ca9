package org.mesohub.format.table.layout.plain;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.mesohub.format.FormatException;
import org.mesohub.format.table.Table;
import org.mesohub.format.table.TableRow;
import org.mesohub.format.table.heading.Heading;
import org.mesohub.format.table.layout.columns.RowPeriod;
import org.mesohub.format.table.layout.columns.TimeColumns;
import org.mesohub.format.table.time.TimeScanner;
import org.mesohub.format.table.time.TimeSpellings;
import org.mesohub.observation.notice.PutCode;

/** Refuses the tables whose times run across the columns, and names their shape. */
final class UnreadShapes {
  private static final Pattern NUMBERED = Pattern.compile("(\\D*)([0-9]{1,2})(?::?00)*(\\D*)");
  private static final int TITLE_ROWS_MAX = 10;

  private UnreadShapes() {}

  static void check(Table table, TimeColumns times) {
    String unit = unitOfColumns(table, times);
    if (!unit.isEmpty()) {
      throw new FormatException(
          PutCode.SHAPE_UNREADABLE.of(unit, unit.equals("time") ? "transpose" : "unpivot"));
    }
  }

  private static String unitOfColumns(Table table, TimeColumns times) {
    if (times.indexes().isEmpty() && isTransposed(table.sample().rows())) {
      return "time";
    }
    if (!table.hasHeading() || table.width() <= 12) {
      return "";
    }
    int run = longestRun(table);
    if (!times.indexes().isEmpty() && !times.isMonthly(table)) {
      return (run == 23 || run == 24)
              && table.headings().stream()
                  .filter(one -> !NUMBERED.matcher(one.key()).matches())
                  .noneMatch(one -> TableShape.namesVariable(one.text()))
              && RowPeriod.hasOnlyDates(table, times)
          ? "hour"
          : "";
    }
    long months =
        table.headings().stream()
            .filter(one -> one.words().stream().anyMatch(TimeSpellings::isMonth))
            .count();
    return run >= 28 && run <= 31
        ? "day"
        : months >= 10 || (run == 12 && times.indexes().isEmpty()) ? "month" : "";
  }

  /** How far headings that differ only in a number count from 1. */
  private static int longestRun(Table table) {
    Map<String, Set<Integer>> numbers = new HashMap<>();
    for (Heading heading : table.headings()) {
      Matcher parts = NUMBERED.matcher(heading.key());
      if (parts.matches()) {
        numbers
            .computeIfAbsent(parts.group(1) + " " + parts.group(3), any -> new HashSet<>())
            .add(Integer.valueOf(parts.group(2)));
      }
    }
    return numbers.values().stream()
        .mapToInt(found -> (int) IntStream.range(1, 100).takeWhile(found::contains).count())
        .max()
        .orElse(0);
  }

  private static boolean isTransposed(List<TableRow> rows) {
    return rows.stream()
            .limit(TITLE_ROWS_MAX)
            .anyMatch(row -> dates(row) > Math.max(1, row.count() / 2))
        && dates(rows.get(rows.size() - 1)) == 0;
  }

  private static long dates(TableRow row) {
    return row.cells().stream().filter(new TimeScanner(false)::scan).count();
  }
}
