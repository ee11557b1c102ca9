package org.mesohub.observation;

import java.nio.charset.StandardCharsets;
import java.text.Normalizer;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A station as the store knows it: station ids are unique only within their network.
 *
 * @param network canonical network id, for MesoWest the MNET number as text ({@code "8"})
 * @param station station id as the source writes it ({@code "KSLC"}), case kept
 */
public record StationKey(String network, String station) implements Comparable<StationKey> {
  /** Longest network or station id accepted, in UTF-8 bytes. */
  public static final int ID_BYTES_MAX = 64;

  private static final int UTF8_BYTES_PER_CHAR_MAX = 3;

  /** Whether an id is longer than is accepted. */
  public static boolean isTooLong(String id) {
    int length = id.length();
    boolean surelyNot = length <= ID_BYTES_MAX / UTF8_BYTES_PER_CHAR_MAX;
    return !surelyNot
        && (length > ID_BYTES_MAX || id.getBytes(StandardCharsets.UTF_8).length > ID_BYTES_MAX);
  }

  /**
   * An id in its composed, its own and its decomposed Unicode form, without duplicates. They all
   * name one station. Stored keys, tombstones and edits are compared literally, so an operation
   * that takes an id from outside applies to each of these forms, or to the one that is stored.
   */
  public static List<String> unicodeForms(String id) {
    for (int i = 0; i < id.length(); i++) {
      if (id.charAt(i) > 127 && !isTooLong(id)) {
        return Stream.of(
                Normalizer.normalize(id, Normalizer.Form.NFC),
                id,
                Normalizer.normalize(id, Normalizer.Form.NFD))
            .filter(form -> !isTooLong(form))
            .distinct()
            .toList();
      }
    }
    return List.of(id);
  }

  /** This key with each of the {@link #unicodeForms} of its id. */
  public List<StationKey> forms() {
    return unicodeForms(station).stream().map(id -> new StationKey(network, id)).toList();
  }

  /** Whether an id is one of the {@link #unicodeForms} of this key's. */
  public boolean hasId(String id) {
    return station.equals(id) || unicodeForms(station).contains(id);
  }

  /** Orders by network, then station, both by UTF-16 code unit. */
  @Override
  @SuppressWarnings("ReferenceEquality") // neighbours share their network's text as a rule
  public int compareTo(StationKey other) {
    int byNetwork = network == other.network ? 0 : network.compareTo(other.network);
    return byNetwork != 0 ? byNetwork : station.compareTo(other.station);
  }

  /** By hand: those that records have took a seventh of a busy leader's time. */
  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof StationKey key
        && station.equals(key.station)
        && network.equals(key.network);
  }

  @Override
  public int hashCode() {
    return 31 * network.hashCode() + station.hashCode();
  }

  @Override
  public String toString() {
    return network + "/" + station;
  }
}
