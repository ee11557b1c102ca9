package org.mesohub.format.table;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.FormatException;

/**
 * Reads the records of an input's tables. It samples the first records, has a planner turn their
 * header into a {@link TableSection}, and streams the rows through that. A header among the rows
 * starts a new section.
 */
public final class TableSections {
  /** The format of tables that describe stations. */
  public static final String STATION_LIST = "station-list";

  /** Heap of the first sample, and of the longest that a planner may ask for, bytes. */
  private static final int SAMPLE_WEIGHT = 512 << 10;

  private static final int SAMPLE_WEIGHT_MAX = 8 << 20;

  private final TableContext context;
  private final Function<TableSample, TableSection> planner;
  private final Deque<TableRow> unread = new ArrayDeque<>();
  private List<TableRow> sample = new ArrayList<>();
  private int sampleWeight;
  private int sampleWeightMax = SAMPLE_WEIGHT;
  private boolean sampleHasRows;
  private String headingText = "";
  private String titleText = "";
  private @Nullable TableSection section;

  /** That of the first section; empty before it is planned. */
  String format = "";

  /** What has separated the cells. */
  char separator = ',';

  TableSections(TableContext context, Function<TableSample, TableSection> planner) {
    this.context = context;
    this.planner = planner;
  }

  void finish() {
    while (!sample.isEmpty()) {
      plan(false);
      drain();
    }
    if (section == null) {
      throw new FormatException("input holds only blank lines");
    }
    section.finish();
    context.filler.flush();
  }

  void add(TableRow row) {
    accept(row);
    drain();
  }

  private void drain() {
    for (TableRow row = unread.poll(); row != null; row = unread.poll()) {
      accept(row);
    }
  }

  private void accept(TableRow row) {
    TableSection current = section;
    if (current == null) {
      addToSample(row.copy());
      return;
    }
    String fault = current.read(row);
    if (fault == null) {
      return;
    }
    if (beginsTable(row, headingText)
        || (!titleText.isEmpty() && row.firstCell().equals(titleText))) {
      current.finish();
      section = null;
      addToSample(row.copy());
    } else if (!row.isComment()) {
      context.reject(row, fault);
    }
  }

  private void addToSample(TableRow row) {
    // After the first section, the sample ends with its own, so that many short ones stay cheap.
    // Title lines have values too, so a table with them takes a whole sample.
    if (!format.isEmpty() && titleText.isEmpty()) {
      if (sampleHasRows && beginsTable(row, headingText)) {
        unread.push(row);
        plan(false);
        return;
      }
      sampleHasRows |= !row.isComment() && !beginsTable(row, headingText) && row.hasValues();
    }
    sample.add(row);
    sampleWeight += row.weight();
    if (sampleWeight >= sampleWeightMax) {
      plan(sampleWeightMax < SAMPLE_WEIGHT_MAX);
    }
  }

  private void plan(boolean mayGrow) {
    TableSection planned;
    try {
      planned = planner.apply(new TableSample(context, sample, separator, mayGrow));
    } catch (TableSample.TooShort e) {
      sampleWeightMax *= 4;
      return;
    }
    if (format.isEmpty()) {
      format = planned.format();
    } else if (format.equals(STATION_LIST) != planned.format().equals(STATION_LIST)) {
      throw new FormatException(
          "the input has both a station list and observations, from line %d on; nothing was stored: put them as two files"
              .formatted(sample.get(0).line));
    }
    for (int i = sample.size() - 1; i >= planned.table().firstRow(); i--) {
      unread.push(sample.get(i));
    }
    section = planned;
    headingText = planned.table().headingText();
    titleText = planned.titleText();
    sample = new ArrayList<>();
    sampleWeight = 0;
    sampleWeightMax = SAMPLE_WEIGHT;
    sampleHasRows = false;
  }

  /**
   * Whether a record among the rows is the start of another header.
   *
   * @param headingText a cell of the current heading; empty if there is none
   */
  static boolean beginsTable(TableRow row, String headingText) {
    String first = row.firstCell();
    if (first.isEmpty() || Character.isDigit(first.charAt(0)) || headingText.isEmpty()) {
      return false;
    }
    if (first.equalsIgnoreCase("TOA5")
        || first.startsWith("# STATION:")
        || first.startsWith("#DEBUG:")) {
      return true;
    }
    return first.equals(headingText)
        ? !row.hasValues() && !row.isEmptyFrom(1)
        : !row.isComment() && TableSample.isHeading(row);
  }
}
