package org.mesohub.node;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.mesohub.node.OracleWorld.Key;
import org.mesohub.node.OracleWorld.Row;

/**
 * What the edits of a federation do to its rows: offsets and flags of RELH, renames and positions.
 */
public final class EditOracle {
  record Edit(String id, String network, String station, long from, long to, Change change) {}

  sealed interface Change {}

  /**
   * @param join null if the new id was unused
   */
  record Rename(String id, Join join) implements Change {}

  /** The times at which the two stations of a join had rows. */
  record Join(long sourceFrom, long sourceTo, long targetFrom, long targetTo) {}

  record Offset(String amount) implements Change {}

  record Flag(boolean isBad) implements Change {}

  record Position() implements Change {}

  /**
   * @param ids those that its station had when it was made
   */
  private record Made(String cluster, Edit edit, Set<String> ids) {}

  private final List<Made> inForce = new ArrayList<>();
  private final Map<String, String> owners;

  /**
   * @param owners cluster by network
   */
  public EditOracle(Map<String, String> owners) {
    this.owners = owners;
  }

  /** Adds an edit as its cluster has stored it. */
  void add(String cluster, Edit edit) {
    inForce.add(new Made(cluster, edit, ids(edit.station, inForce.size())));
  }

  public List<String> idsOf(String cluster) {
    return inForce.stream()
        .filter(made -> made.cluster.equals(cluster))
        .map(made -> made.edit.id)
        .toList();
  }

  public void withdraw(String id) {
    inForce.removeIf(made -> made.edit.id.equals(id));
  }

  /** The current id of a station; ids are unique across networks. */
  public String current(String station) {
    return current(station, inForce.size());
  }

  private String current(String station, int edits) {
    var current = new HashMap<String, String>();
    for (Made made : inForce.subList(0, edits)) {
      if (made.edit.change instanceof Rename rename) {
        List<String> ids = List.of(made.edit.station, rename.id);
        ids.forEach(id -> current.putIfAbsent(id, id));
        List<String> merged = ids.stream().map(current::get).toList();
        current.replaceAll((id, name) -> merged.contains(name) ? rename.id : name);
      }
    }
    return current.getOrDefault(station, station);
  }

  /** The ids of a station after the first edits. */
  private Set<String> ids(String station, int edits) {
    var all = new HashSet<>(Set.of(station));
    for (Made made : inForce) {
      all.add(made.edit.station);
      if (made.edit.change instanceof Rename rename) {
        all.add(rename.id);
      }
    }
    return all.stream()
        .filter(id -> current(id, edits).equals(current(station, edits)))
        .collect(Collectors.toSet());
  }

  /**
   * An edit follows its station to an unused id, and to a joined one where only its own had rows.
   */
  private boolean wasMadeFor(Made made, Key stored) {
    var ids = new HashSet<>(made.ids);
    for (int i = inForce.indexOf(made) + 1; i < inForce.size(); i++) {
      Edit later = inForce.get(i).edit;
      String source = current(later.station, i);
      if (later.change instanceof Rename rename
          && !current(rename.id, i).equals(source)
          && (rename.join == null || correctsSource(rename.join, stored.time()))) {
        if (ids.contains(source)) {
          ids.addAll(ids(rename.id, i));
        } else if (rename.join != null) {
          ids.removeAll(ids(rename.id, i));
        }
      }
    }
    return ids.contains(stored.station());
  }

  private static boolean correctsSource(Join join, long time) {
    long lead = join.targetTo - join.sourceTo;
    boolean targetSucceeds =
        Math.abs(lead) < OracleWorld.DAY ? join.targetFrom >= join.sourceFrom : lead > 0;
    return join.sourceFrom <= time
        && join.targetFrom < join.targetTo
        && time < join.sourceTo
        && (time < join.targetFrom || (!targetSucceeds && join.targetTo <= time));
  }

  private Stream<Made> covering(String at, Key key) {
    return inForce.stream()
        .filter(made ->
            made.cluster.equals(at)
                || made.cluster.equals(owners.getOrDefault(key.network(), made.cluster)))
        .filter(made -> wasMadeFor(made, key))
        .filter(made -> made.edit.network.equals(key.network()))
        .filter(made -> made.edit.from <= key.time() && key.time() < made.edit.to);
  }

  /** Whether a record places the station of a row; all are inside every box. */
  boolean isPlaced(String at, Key key) {
    return covering(at, key).anyMatch(made -> made.edit.change instanceof Position);
  }

  /**
   * A row under its current id as a cluster returns it.
   *
   * @param stored the key under which its humidity was put
   */
  Row reviewed(String at, Row row, Key stored, boolean removesFailed) {
    var cells = new TreeMap<>(row.cells());
    if (!cells.containsKey("RELH")) {
      return row;
    }
    boolean bad = false;
    // An offset applies as often as any one cluster has made it for different periods.
    var periods = new HashMap<List<String>, Set<List<Long>>>();
    var applied = new HashMap<String, Integer>();
    for (Made made : covering(at, stored).toList()) {
      Edit edit = made.edit;
      if (edit.change instanceof Offset offset) {
        Set<List<Long>> own =
            periods.computeIfAbsent(List.of(made.cluster, offset.amount), none -> new HashSet<>());
        own.add(List.of(edit.from, edit.to));
        if (own.size() > applied.getOrDefault(offset.amount, 0)) {
          applied.put(offset.amount, own.size());
          BigDecimal sum = new BigDecimal(cells.get("RELH")).add(new BigDecimal(offset.amount));
          cells.put("RELH", sum.toPlainString());
          cells.put("adjusted", "RELH");
        }
      } else if (edit.change instanceof Flag flag) {
        bad = flag.isBad;
      }
    }
    if (bad && removesFailed) {
      cells.put("RELH", "M");
    }
    return new Row(row.key(), cells);
  }
}
