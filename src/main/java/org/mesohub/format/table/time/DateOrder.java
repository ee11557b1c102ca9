package org.mesohub.format.table.time;

/** The order of the three numbers of a date. */
public enum DateOrder {
  DAY_FIRST("day/month/year"),
  MONTH_FIRST("month/day/year"),
  YEAR_FIRST("year/month/day");

  private final String description;

  DateOrder(String description) {
    this.description = description;
  }

  public String description() {
    return description;
  }
}
