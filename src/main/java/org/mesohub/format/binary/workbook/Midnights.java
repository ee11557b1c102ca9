package org.mesohub.format.binary.workbook;

import java.util.List;

/**
 * Decides what a time of whole days means beside a date. Excel stores a typed 24:00 as 1 and shows
 * it as 0:00; but a series of hours that is filled down also reaches 1, where its date advances.
 */
final class Midnights {
  private static final String END_OF_DAY = "24:00:00";
  private static final String START_OF_DAY = "00:00:00";

  private String previousDate = "";
  private boolean afterMidnight = true;
  private boolean endsDay = true;

  /**
   * Takes the next row with a time, and corrects that if it is 24:00.
   *
   * @param wholeDays whether the time is 1, 2, ...
   */
  void resolve(List<String> cells, int column, boolean wholeDays) {
    String date =
        cells.stream()
            .filter(Line::isDate)
            .findFirst()
            .orElse(column == 0 ? "" : cells.get(column - 1));
    if (wholeDays && !afterMidnight) {
      endsDay = !advances(date);
    }
    if (wholeDays) {
      cells.set(column, endsDay ? END_OF_DAY : START_OF_DAY);
    }
    afterMidnight = wholeDays;
    previousDate = date;
  }

  /** A date that is written once for all its rows is empty in the later ones. */
  private boolean advances(String date) {
    boolean isIso = date.indexOf('-') == "yyyy".length();
    return isIso ? date.compareTo(previousDate) > 0 : !date.isEmpty() && !date.equals(previousDate);
  }
}
