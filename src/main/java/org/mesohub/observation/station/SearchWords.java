package org.mesohub.observation.station;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The text of a station search. Each word must occur somewhere in a station's names, in any order,
 * ignoring case and accents.
 */
public final class SearchWords {
  private final List<String> words;

  public SearchWords(String text) {
    words = List.of(SearchFold.of(text).strip().split("[\\s,]+", -1));
  }

  /**
   * Searches the id (with or without its network), name, network name, former ids and identifiers
   * of a station.
   */
  public boolean matches(String id, Described station, RecordHistory history) {
    String names =
        SearchFold.of(
            Stream.concat(Stream.of(id, station.name(), station.networkName()), history.otherIds())
                .collect(Collectors.joining(" ")));
    return words.stream().allMatch(names::contains);
  }
}
