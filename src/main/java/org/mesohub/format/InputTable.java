package org.mesohub.format;

import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Column;
import org.mesohub.observation.notice.Notice;

/**
 * How the columns of a table were understood.
 *
 * @param settings the lines with which a mapping that corrects columns begins; empty if the table
 *     cannot be corrected, and then only the columns that its layout reports are listed
 * @param draft of a refused table, a complete mapping with a {@code ?} for each open question
 */
public record InputTable(List<String> settings, List<Source> columns, String draft) {
  /**
   * A column of the input, or a variable of a long or wide table. One with neither a role nor a
   * target is not stored.
   *
   * @param reference how a mapping names it
   * @param role such as {@code time} or {@code station}; empty for none
   * @param part its position among the columns of its role
   * @param target the column that stores its values; the unit is {@code ?} if it must be asked for
   * @param own the target that keeps it under its own name; lazy, as it parses cells
   * @param notice why the sender should check the target; null for no doubt
   */
  public record Source(
      String heading,
      String reference,
      List<String> examples,
      String role,
      int part,
      @Nullable Column target,
      Supplier<Column> own,
      @Nullable Notice notice) {
    /** The text of the notice; empty for none. */
    public String doubt() {
      return notice == null ? "" : notice.text();
    }
  }
}
