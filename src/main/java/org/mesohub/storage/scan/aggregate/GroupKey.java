package org.mesohub.storage.scan.aggregate;

/**
 * One part of a group's key. It reads a column of the current batch and numbers its distinct values
 * across batches.
 */
public abstract sealed class GroupKey permits TextKey, TimeKey {
  /** The first row after {@code from} and up to {@code to} that may have another value. */
  abstract int runEnd(int from, int to);

  /** The number of a row's value. */
  abstract int number(int row);

  /** By number, the position of the value in ascending order. */
  abstract int[] ranks();

  abstract long bytes();
}
