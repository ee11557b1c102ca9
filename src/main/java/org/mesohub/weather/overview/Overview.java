package org.mesohub.weather.overview;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.notice.FindingCode;
import org.mesohub.observation.notice.Notice;

/**
 * The table of an overview.
 *
 * @param rows a cell is null where unknown, and otherwise as its {@link Kind} says
 * @param total the rows before the offset and the limit apply
 * @param counts of the stations that pass all filters but the state
 * @param unchecked those of them whose check is missing or outdated
 * @param cluster the name of the responding cluster; empty unless peers are included
 * @param incomplete the clusters whose stations are unavailable or missing
 */
public record Overview(
    long timeMicros,
    List<Heading> headings,
    List<List<@Nullable Object>> rows,
    int total,
    Map<State, Integer> counts,
    int unchecked,
    List<Notice> typedNotices,
    String cluster,
    List<String> incomplete) {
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
  public record Heading(String name, Kind kind, String unit) {}

  /** For a request that would include other clusters if it were a query. */
  public Overview withoutPeers() {
    return with(FindingCode.PEERS_NOT_LISTED.of(), incomplete);
  }

  /** Adds a notice if there are peers that cannot list their stations. */
  public Overview withoutLegacy(List<String> peers) {
    return peers.isEmpty() || cluster.isEmpty()
        ? this
        : with(
            Notice.warning(
                "the 2018 contract cannot list the stations of " + String.join(", ", peers)),
            incomplete);
  }

  /** Marks it as incomplete if there are clusters that did not respond. */
  public Overview without(List<String> clusters) {
    return clusters.isEmpty()
        ? this
        : with(FindingCode.OVERVIEW_LACKS_PEERS.of(String.join(", ", clusters)), clusters);
  }

  /** Adds a notice if there are networks whose stations could not all be listed. */
  public Overview withDamaged(List<String> networks) {
    return networks.isEmpty()
        ? this
        : with(FindingCode.OVERVIEW_LACKS_ROWS.of(String.join(", ", networks)), incomplete);
  }

  public Overview withNotices(List<String> more) {
    return more.isEmpty() ? this : with(Notice.warning(String.join("; ", more)), incomplete);
  }

  private Overview with(Notice notice, List<String> clusters) {
    return new Overview(
        timeMicros,
        headings,
        rows,
        total,
        counts,
        unchecked,
        Stream.concat(typedNotices.stream(), Stream.of(notice)).toList(),
        cluster,
        clusters);
  }

  /** The position of a column; negative if there is none. */
  public int indexOf(String name) {
    int at = headings.size() - 1;
    while (at >= 0 && !headings.get(at).name.equals(name)) {
      at--;
    }
    return at;
  }

  public List<String> notices() {
    return Notice.texts(typedNotices);
  }
}
