package org.mesohub.api;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.Internal;

/**
 * Diagnostics of a put's input, besides rejected rows.
 *
 * @param rejectedCells unreadable cells in otherwise valid rows
 * @param notes how the input was interpreted, such as the variable and unit of each column
 * @param warnings assumptions and alterations that the sender should check
 * @param preview null unless the put asked for one
 * @param extent null unless the put may be a download, and has changed rows
 */
public record PutFindings(
    long rejectedCells,
    List<String> notes,
    List<String> warnings,
    @Internal(shared = true) @Nullable PutPreview preview,
    @Internal(shared = true) @Nullable PutExtent extent) {
  public static final PutFindings NONE = new PutFindings(0, List.of(), List.of());

  public PutFindings(long rejectedCells, List<String> notes, List<String> warnings) {
    this(rejectedCells, notes, warnings, null, null);
  }

  @Internal(shared = true)
  public PutFindings withWarning(String warning) {
    return new PutFindings(
        rejectedCells,
        notes,
        Stream.concat(warnings.stream(), Stream.of(warning)).distinct().toList(),
        preview,
        extent);
  }

  @Internal(shared = true)
  public PutFindings {
    notes = List.copyOf(notes);
    warnings = List.copyOf(warnings);
  }
}
