package org.mesohub.storage.scan.plan;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.mesohub.Internal;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.StationSelector;
import org.mesohub.storage.segment.Chunk;

/** The station filter of a query, evaluated quickly against a chunk's sorted dictionary. */
public sealed interface StationMatcher {
  /** All of them. */
  StationMatcher EVERY = new Every();

  static StationMatcher selected(List<StationSelector> selectors) {
    return selectors.isEmpty() ? EVERY : new Selected(selectors);
  }

  /**
   * Some stations, ascending. Few are looked for one by one, so that the others of their chunks,
   * which may be thousands, take no part in a merge; of many it is not told which they are.
   */
  static StationMatcher named(List<StationKey> ascending) {
    return ascending.size() > Named.MAX ? EVERY : new Named(ascending);
  }

  /**
   * Whether a chunk of one day with these networks and first and last stations may have a station
   * asked for.
   */
  boolean mayHave(List<String> networks, StationKey first, StationKey last, Set<StationKey> except);

  /** How many stations are meant, if no id is in several networks; Integer.MAX_VALUE for all. */
  int count();

  boolean matches(StationKey key);

  /** Positions in a chunk's dictionary. */
  BitSet in(Chunk chunk, List<String> networks);

  /** Where some stations stand in a dictionary; those that it lacks are left out. */
  private static BitSet positions(List<StationKey> stations, List<StationKey> dictionary) {
    var bits = new BitSet(dictionary.size());
    for (StationKey station : stations) {
      int index = Collections.binarySearch(dictionary, station);
      if (index >= 0) {
        bits.set(index);
      }
    }
    return bits;
  }

  /** No restriction. */
  record Every() implements StationMatcher {
    @Override
    public boolean matches(StationKey key) {
      return true;
    }

    @Override
    public boolean mayHave(
        List<String> networks, StationKey first, StationKey last, Set<StationKey> except) {
      return !(first.equals(last) && except.contains(first));
    }

    @Override
    public int count() {
      return Integer.MAX_VALUE;
    }

    @Override
    public BitSet in(Chunk chunk, List<String> networks) {
      int all = chunk.stations().size();
      var bits = new BitSet(all);
      bits.set(0, all);
      return bits;
    }
  }

  /** Stations by their whole names, ascending. */
  record Named(List<StationKey> stations) implements StationMatcher {
    private static final int MAX = 1_000;

    @Override
    public boolean matches(StationKey key) {
      return Collections.binarySearch(stations, key) >= 0;
    }

    @Override
    public boolean mayHave(
        List<String> networks, StationKey first, StationKey last, Set<StationKey> except) {
      int found = Collections.binarySearch(stations, first);
      for (int i = found < 0 ? -1 - found : found; i < stations.size(); i++) {
        if (stations.get(i).compareTo(last) > 0) {
          return false;
        }
        if (!except.contains(stations.get(i))) {
          return true;
        }
      }
      return false;
    }

    @Override
    public int count() {
      return stations.size();
    }

    @Override
    public BitSet in(Chunk chunk, List<String> networks) {
      List<StationKey> dictionary = chunk.stations();
      if (dictionary.size() >= stations.size()) {
        return positions(stations, dictionary);
      }
      var bits = new BitSet(dictionary.size());
      for (int i = 0; i < dictionary.size(); i++) {
        bits.set(i, Collections.binarySearch(stations, dictionary.get(i)) >= 0);
      }
      return bits;
    }
  }

  /** The stations of another matcher whose ids lie in a closed range. */
  record IdRange(StationMatcher all, String firstId, String lastId) implements StationMatcher {
    @Override
    public boolean matches(StationKey key) {
      return all.matches(key)
          && firstId.compareTo(key.station()) <= 0
          && key.station().compareTo(lastId) <= 0;
    }

    @Override
    public boolean mayHave(
        List<String> networks, StationKey first, StationKey last, Set<StationKey> except) {
      return all.mayHave(networks, first, last, except);
    }

    @Override
    public int count() {
      return all.count();
    }

    @Override
    public BitSet in(Chunk chunk, List<String> networks) {
      BitSet bits = all.in(chunk, networks);
      for (int i = bits.nextSetBit(0); i >= 0; i = bits.nextSetBit(i + 1)) {
        bits.set(i, matches(chunk.stations().get(i)));
      }
      return bits;
    }
  }

  /** The stations of one matcher that another does not match. */
  record Without(StationMatcher all, StationMatcher excluded) implements StationMatcher {
    @Override
    public boolean matches(StationKey key) {
      return all.matches(key) && !excluded.matches(key);
    }

    @Override
    public boolean mayHave(
        List<String> networks, StationKey first, StationKey last, Set<StationKey> except) {
      return all.mayHave(networks, first, last, except);
    }

    @Override
    public int count() {
      return all.count();
    }

    @Override
    public BitSet in(Chunk chunk, List<String> networks) {
      BitSet bits = all.in(chunk, networks);
      bits.andNot(excluded.in(chunk, networks));
      return bits;
    }
  }

  /** Stations by selectors, which may leave the network open. */
  final class Selected implements StationMatcher {
    /**
     * Above this many candidate keys a look at every station is cheaper than a search for each
     * candidate.
     */
    private static final int CANDIDATES_MAX = 1_000;

    /** Networks in which stations are searched one by one. */
    private static final int NETWORKS_FEW = 2;

    private final List<StationSelector> selectors;
    private final Map<String, Set<String>> networksByStation = new HashMap<>();

    private Selected(List<StationSelector> selectors) {
      this.selectors = List.copyOf(selectors);
      for (StationSelector selector : selectors) {
        networksByStation
            .computeIfAbsent(selector.station(), s -> new HashSet<>())
            .add(selector.network());
      }
    }

    @Override
    public boolean mayHave(
        List<String> networks, StationKey first, StationKey last, Set<StationKey> except) {
      if (tooMany(networks)) {
        return true;
      }
      for (StationKey key : candidates(networks)) {
        if (first.compareTo(key) <= 0 && key.compareTo(last) <= 0 && !except.contains(key)) {
          return true;
        }
      }
      return false;
    }

    @Override
    public int count() {
      return selectors.size();
    }

    @Override
    public BitSet in(Chunk chunk, List<String> networks) {
      List<StationKey> dictionary = chunk.stations();
      var bits = new BitSet(dictionary.size());
      if (networks.size() > NETWORKS_FEW && selectors.size() <= CANDIDATES_MAX) {
        for (String id : networksByStation.keySet()) {
          mark(id, chunk, bits);
        }
        return bits;
      }
      if (tooMany(networks)) {
        for (int i = 0; i < dictionary.size(); i++) {
          bits.set(i, matches(dictionary.get(i)));
        }
        return bits;
      }
      return positions(candidates(networks), dictionary);
    }

    /** Marks the stations of an id that are asked for. */
    private void mark(String id, Chunk chunk, BitSet bits) {
      var named = new BitSet();
      chunk.markStations(id, named);
      for (int i = named.nextSetBit(0); i >= 0; i = named.nextSetBit(i + 1)) {
        if (matches(chunk.stations().get(i))) {
          bits.set(i);
        }
      }
    }

    /** Without their networks. */
    @Internal
    public Set<String> ids() {
      return Collections.unmodifiableSet(networksByStation.keySet());
    }

    private boolean tooMany(List<String> networks) {
      return (long) selectors.size() * networks.size() > CANDIDATES_MAX;
    }

    public List<StationKey> candidates(List<String> networks) {
      var keys = new ArrayList<StationKey>();
      for (StationSelector selector : selectors) {
        if (selector.network().isEmpty()) {
          for (String network : networks) {
            keys.add(new StationKey(network, selector.station()));
          }
        } else {
          keys.add(new StationKey(selector.network(), selector.station()));
        }
      }
      return keys;
    }

    @Override
    public boolean matches(StationKey key) {
      Set<String> networks = networksByStation.get(key.station());
      return networks != null && (networks.contains("") || networks.contains(key.network()));
    }
  }
}
