package org.mesohub.overview;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.Internal;

/**
 * The table of an overview.
 *
 * @param rows a cell is null where unknown, and otherwise as its {@link Kind} says
 * @param total the rows before the offset and the limit apply
 * @param counts of the stations that pass all filters but the state
 * @param unchecked those of them whose check is missing or outdated
 */
@Internal(shared = true)
public record Overview(
    long timeMicros,
    List<Heading> headings,
    List<List<@Nullable Object>> rows,
    int total,
    Map<State, Integer> counts,
    int unchecked,
    List<String> notices) {
  @Internal(shared = true)
  public enum Kind {
    /** A String. */
    TEXT,
    /** A Double. */
    NUMBER,
    /** A Long: microseconds since 1970. */
    TIME,
    /** A List of Strings. */
    PHRASES
  }

  /**
   * @param unit a UCUM code; empty for none
   */
  @Internal(shared = true)
  public record Heading(String name, Kind kind, String unit) {}

  /** For a request that would include other clusters if it were a query. */
  public Overview withoutPeers() {
    return with("only stations stored in this cluster are listed; ask each peer for its own");
  }

  /** Adds a notice if there are networks whose stations could not all be listed. */
  public Overview withDamaged(List<String> networks) {
    return networks.isEmpty()
        ? this
        : with(
            "stations of %s may be missing, because stored rows are lost; see 'mesohub status'"
                .formatted(String.join(", ", networks)));
  }

  private Overview with(String notice) {
    return new Overview(
        timeMicros,
        headings,
        rows,
        total,
        counts,
        unchecked,
        Stream.concat(notices.stream(), Stream.of(notice)).toList());
  }

  /** The position of a column; negative if there is none. */
  public int indexOf(String name) {
    int at = headings.size() - 1;
    while (at >= 0 && !headings.get(at).name.equals(name)) {
      at--;
    }
    return at;
  }
}
