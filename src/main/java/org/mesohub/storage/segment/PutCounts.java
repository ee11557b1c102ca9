package org.mesohub.storage.segment;

/**
 * Counts of one put.
 *
 * @param stored rows with a new key
 * @param corrected rows that change a stored one
 * @param extended those of the corrected rows that only add cells to it
 */
public record PutCounts(long stored, long unchanged, long corrected, long extended) {

  public PutCounts(long stored, long unchanged, long corrected) {
    this(stored, unchanged, corrected, 0);
  }
}
