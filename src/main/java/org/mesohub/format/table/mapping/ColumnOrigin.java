package org.mesohub.format.table.mapping;

/** Who says something about a table, in rising precedence. Detection fills in what nobody says. */
public enum ColumnOrigin {
  /** A record of earlier files. */
  RECORD,
  /** An answer that is remembered for exactly these headings. */
  REMEMBERED,
  /** A record that a curator has set, or one with a mark. */
  CURATOR,
  /** A proposal that the put accepts unseen. */
  ACCEPTED,
  /** An answer of the put, such as {@code --column}. */
  ANSWER,
  /** The mapping of the put. */
  MAPPING,
  /** An option of the put, such as {@code --zone}. */
  OPTION;

  /** Whether it spoke of other files, so that evidence in this one can reopen it. */
  public boolean isEarlier() {
    return compareTo(ACCEPTED) < 0;
  }

  /** Whether the sender has written it for this put. */
  public boolean isSender() {
    return compareTo(ACCEPTED) > 0;
  }
}
