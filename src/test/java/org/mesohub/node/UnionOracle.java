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
import org.mesohub.observation.Day;
import org.mesohub.proto.v1.Quality;
import org.mesohub.proto.v1.QueryRequest;
import org.mesohub.proto.v1.Selection;

/**
 * What a federation must answer: all puts in their order, less those deleted where they were put.
 */
public final class UnionOracle {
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

  public void delete(String cluster, Selection selection) {
    puts.removeIf(put -> put.cluster.equals(cluster) && covers(selection, put.row.key()));
  }

  /** The rows of a default query at a cluster, in key order. */
  public List<Row> rows(String at, Selection selection) {
    return rows(at, QueryRequest.newBuilder().setSelection(selection).build());
  }

  /** The rows of a query that may be raw, or remove failed values. */
  public List<Row> rows(String at, QueryRequest query) {
    Selection selection =
        query.getSelection().toBuilder()
            .clearStations()
            .addAllStations(
                query.getSelection().getStationsList().stream().map(edits::current).toList())
            .build();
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
        .forEach(
            put -> {
              rows.computeIfAbsent(current(put), key -> new TreeMap<>()).putAll(put.row.cells());
              if (put.row.cells().containsKey("RELH")) {
                humiditySources.put(current(put), put.row.key());
              }
            });
    return rows.entrySet().stream()
        .map(row -> new Row(row.getKey(), row.getValue()))
        .map(
            row ->
                query.getRaw()
                    ? row
                    : edits.reviewed(
                        at,
                        row,
                        humiditySources.get(row.key()),
                        query.getQuality() == Quality.QUALITY_REMOVE))
        .filter(
            row ->
                covers(selection, row.key())
                    && matches(selection, row, edits.isPlaced(at, row.key())))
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
    return put.row.key().network() + " " + Day.epochDayOf(put.row.key().time());
  }

  private static boolean covers(Selection selection, Key key) {
    return selection.getFromUs() <= key.time()
        && key.time() < selection.getToUs()
        && (selection.getNetworksCount() == 0
            || selection.getNetworksList().contains(key.network()))
        && (selection.getStationsCount() == 0
            || selection.getStationsList().contains(key.station()));
  }

  /** Conditions are "less than", and a box limits the latitude from above. */
  private static boolean matches(Selection selection, Row row, boolean isPlaced) {
    return (!selection.hasBbox()
            || (isPlaced && !row.cells().containsKey("SLAT"))
            || value(row, "SLAT") <= selection.getBbox().getNorth())
        && selection.getWhereList().stream()
            .allMatch(
                where -> value(row, where.getVariable()) < Double.parseDouble(where.getValues(0)));
  }

  private static double value(Row row, String label) {
    return Double.parseDouble(row.cells().getOrDefault(label, "M").replace("M", "NaN"));
  }
}
