package org.mesohub.node;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.mesohub.node.OracleWorld.Key;
import org.mesohub.node.OracleWorld.Row;

/**
 * What a federation must answer: all puts in their order, less those deleted where they were put.
 */
public final class UnionOracle {
  /**
   * No networks or no stations stand for all.
   *
   * @param north the greatest latitude of a box; null without one
   */
  record Selection(
      long from,
      long to,
      List<String> networks,
      List<String> stations,
      Double north,
      List<Below> where) {}

  /** The condition that a value is less than a limit. */
  record Below(String label, double limit) {}

  private record Put(String cluster, int commit, Row row) {}

  private final List<Put> puts = new ArrayList<>();
  private int commit;
  private final Map<String, String> owners;
  private final EditOracle edits;

  /**
   * @param owners cluster by network
   */
  public UnionOracle(Map<String, String> owners) {
    this.owners = owners;
    this.edits = new EditOracle(owners);
  }

  public EditOracle edits() {
    return edits;
  }

  public void put(String cluster, Collection<Row> rows) {
    commit++;
    rows.forEach(row -> puts.add(new Put(cluster, commit, row)));
  }

  void delete(String cluster, Selection selection) {
    puts.removeIf(put -> put.cluster.equals(cluster) && covers(selection, put.row.key()));
  }

  /** The rows of a query at a cluster, in key order. */
  List<Row> rows(String at, Selection asked, boolean isRaw, boolean removesFailed) {
    List<String> stations = asked.stations.stream().map(edits::current).toList();
    var selection =
        new Selection(asked.from, asked.to, asked.networks, stations, asked.north, asked.where);
    Set<String> heldAsOwner =
        puts.stream()
            .filter(put -> put.cluster.equals(at) && isOwners(put))
            .map(UnionOracle::networkDay)
            .collect(Collectors.toSet());
    Map<Key, Map<String, String>> rows = new TreeMap<>(OracleWorld.ORDER);
    Map<Key, Key> humiditySources = new TreeMap<>(OracleWorld.ORDER);
    puts.stream()
        .filter(put -> isOwners(put) || !heldAsOwner.contains(networkDay(put)))
        .sorted(
            Comparator.comparing(this::isOwners)
                .thenComparing(Put::commit)
                .thenComparing(put -> current(put).equals(put.row.key())))
        .forEach(put -> {
          rows.computeIfAbsent(current(put), key -> new TreeMap<>()).putAll(put.row.cells());
          if (put.row.cells().containsKey("RELH")) {
            humiditySources.put(current(put), put.row.key());
          }
        });
    return rows.entrySet().stream()
        .map(row -> new Row(row.getKey(), row.getValue()))
        .map(row ->
            isRaw ? row : edits.reviewed(at, row, humiditySources.get(row.key()), removesFailed))
        .filter(row ->
            covers(selection, row.key()) && matches(selection, row, edits.isPlaced(at, row.key())))
        .toList();
  }

  private Key current(Put put) {
    Key key = put.row.key();
    return new Key(key.network(), edits.current(key.station()), key.time());
  }

  static List<Row> latest(List<Row> rows) {
    var latest = new TreeMap<String, Row>();
    rows.forEach(row -> latest.put(row.key().network() + "/" + row.key().station(), row));
    return List.copyOf(latest.values());
  }

  private boolean isOwners(Put put) {
    return put.cluster.equals(owners.get(put.row.key().network()));
  }

  private static String networkDay(Put put) {
    return put.row.key().network() + " " + Math.floorDiv(put.row.key().time(), OracleWorld.DAY);
  }

  private static boolean covers(Selection selection, Key key) {
    return selection.from <= key.time()
        && key.time() < selection.to
        && (selection.networks.isEmpty() || selection.networks.contains(key.network()))
        && (selection.stations.isEmpty() || selection.stations.contains(key.station()));
  }

  private static boolean matches(Selection selection, Row row, boolean isPlaced) {
    return (selection.north == null
            || (isPlaced && !row.cells().containsKey("SLAT"))
            || value(row, "SLAT") <= selection.north)
        && selection.where.stream().allMatch(where -> value(row, where.label) < where.limit);
  }

  private static double value(Row row, String label) {
    return Double.parseDouble(row.cells().getOrDefault(label, "M").replace("M", "NaN"));
  }
}
