package org.mesohub.api;

import java.util.List;

/**
 * Diagnostics of a put's input, besides rejected rows.
 *
 * @param rejectedCells unreadable cells in otherwise valid rows
 * @param notes how the input was interpreted, such as the variable and unit of each column
 * @param warnings assumptions and alterations that the sender should check
 */
public record PutFindings(long rejectedCells, List<String> notes, List<String> warnings) {
  public static final PutFindings NONE = new PutFindings(0, List.of(), List.of());

  public PutFindings {
    notes = List.copyOf(notes);
    warnings = List.copyOf(warnings);
  }
}
