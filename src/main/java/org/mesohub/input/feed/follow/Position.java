package org.mesohub.input.feed.follow;

/**
 * How far a file has been stored, and what a reader needs to go on from there.
 *
 * @param lines line breaks in the stored prefix
 * @param tableStart offset of the latest heading
 * @param sample a heading with its first rows, one character per byte, for a file that continues
 *     this one without a heading; empty when there is none
 * @param inherited whether the sample is that of an earlier file and stands in for this one's
 * @param longContext whether the node needed the longer context to read this file
 */
record Position(
    Prefix stored,
    long lines,
    long tableStart,
    String sample,
    boolean inherited,
    boolean longContext) {

  /** The start of a file, given the sample of the file that it replaces. */
  static Position start(String sample) {
    return new Position(Prefix.EMPTY, 0, 0, sample, false, false);
  }

  /** The end of a file that was put whole. */
  static Position after(Prefix whole) {
    return new Position(whole, 0, 0, "", false, false);
  }

  long offset() {
    return stored.length();
  }

  /** This start of a file, moved past its leading zero bytes. */
  Position afterHole(Prefix hole) {
    return new Position(hole, 0, hole.length(), sample, inherited, longContext);
  }

  /** The same offset as the start of another table. */
  Position atNewTable() {
    return new Position(stored, lines, offset(), "", false, false);
  }

  Position withLongContext() {
    return new Position(stored, lines, tableStart, sample, inherited, true);
  }
}
