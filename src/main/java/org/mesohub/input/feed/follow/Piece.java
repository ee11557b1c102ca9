package org.mesohub.input.feed.follow;

/**
 * New whole lines of a file, to be sent as one put.
 *
 * @param context stored lines that precede them in the put
 * @param lineShift what turns a line number of the put into one of the file
 * @param next the position once they are stored
 * @param full whether the size limit ended the piece
 * @param beforeHeading whether a new heading ended the piece
 * @param shortContext whether a longer context could be sent
 */
@SuppressWarnings("ArrayRecordComponent")
record Piece(
    byte[] context,
    byte[] lines,
    long lineShift,
    Position next,
    boolean full,
    boolean beforeHeading,
    boolean shortContext) {}
