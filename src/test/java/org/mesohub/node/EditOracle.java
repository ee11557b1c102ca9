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
import org.mesohub.proto.v1.StationEdit;
import org.mesohub.proto.v1.StationJoin;
import org.mesohub.proto.v1.ValueFlag;

/**
 * What the edits of a federation do to its rows: offsets and flags of RELH, renames and positions.
 */
public final class EditOracle {
  /**
   * @param ids those that its station had when it was made
   */
  private record Made(String cluster, StationEdit edit, Set<String> ids) {}

  private final List<Made> inForce = new ArrayList<>();
  private final Map<String, String> owners;

  /**
   * @param owners cluster by network
   */
  public EditOracle(Map<String, String> owners) {
    this.owners = owners;
  }

  /** Adds an edit as its cluster has stored it. */
  public void add(String cluster, StationEdit edit) {
    inForce.add(new Made(cluster, edit, ids(edit.getStation(), inForce.size())));
  }

  public List<String> idsOf(String cluster) {
    return inForce.stream()
        .filter(made -> made.cluster.equals(cluster))
        .map(made -> made.edit.getId())
        .toList();
  }

  public void withdraw(String id) {
    inForce.removeIf(made -> made.edit.getId().equals(id));
  }

  /** The current id of a station; ids are unique across networks. */
  public String current(String station) {
    return current(station, inForce.size());
  }

  private String current(String station, int edits) {
    var current = new HashMap<String, String>();
    for (Made made : inForce.subList(0, edits)) {
      if (made.edit.hasRename()) {
        List<String> ids = List.of(made.edit.getStation(), made.edit.getRename());
        ids.forEach(id -> current.putIfAbsent(id, id));
        List<String> merged = ids.stream().map(current::get).toList();
        current.replaceAll((id, name) -> merged.contains(name) ? made.edit.getRename() : name);
      }
    }
    return current.getOrDefault(station, station);
  }

  /** The ids of a station after the first edits. */
  private Set<String> ids(String station, int edits) {
    return Stream.concat(
            Stream.of(station),
            inForce.stream()
                .flatMap(made -> Stream.of(made.edit.getStation(), made.edit.getRename())))
        .filter(id -> current(id, edits).equals(current(station, edits)))
        .collect(Collectors.toSet());
  }

  /**
   * An edit follows its station to an unused id, and to a joined one where only its own had rows.
   */
  private boolean wasMadeFor(Made made, Key stored) {
    var ids = new HashSet<>(made.ids);
    for (int i = inForce.indexOf(made) + 1; i < inForce.size(); i++) {
      StationEdit later = inForce.get(i).edit;
      String source = current(later.getStation(), i);
      if (later.hasRename()
          && !current(later.getRename(), i).equals(source)
          && (!later.hasJoin() || correctsSource(later.getJoin(), stored.time()))) {
        if (ids.contains(source)) {
          ids.addAll(ids(later.getRename(), i));
        } else if (later.hasJoin()) {
          ids.removeAll(ids(later.getRename(), i));
        }
      }
    }
    return ids.contains(stored.station());
  }

  private static boolean correctsSource(StationJoin join, long time) {
    long lead = join.getTargetToUs() - join.getSourceToUs();
    boolean targetSucceeds =
        Math.abs(lead) < OracleWorld.DAY
            ? join.getTargetFromUs() >= join.getSourceFromUs()
            : lead > 0;
    return join.getSourceFromUs() <= time
        && join.getTargetFromUs() < join.getTargetToUs()
        && time < join.getSourceToUs()
        && (time < join.getTargetFromUs() || (!targetSucceeds && join.getTargetToUs() <= time));
  }

  private Stream<Made> covering(String at, Key key) {
    return inForce.stream()
        .filter(
            made ->
                made.cluster.equals(at)
                    || made.cluster.equals(owners.getOrDefault(key.network(), made.cluster)))
        .filter(made -> wasMadeFor(made, key))
        .filter(made -> made.edit.getNetwork().equals(key.network()))
        .filter(made -> made.edit.getFromUs() <= key.time() && key.time() < made.edit.getToUs());
  }

  /** Whether a record places the station of a row; all are inside every box. */
  boolean isPlaced(String at, Key key) {
    return covering(at, key).anyMatch(made -> made.edit.hasDescribe());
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
      StationEdit edit = made.edit;
      String offset = edit.getAdjust().getOffset();
      Set<List<Long>> own =
          periods.computeIfAbsent(List.of(made.cluster, offset), absent -> new HashSet<>());
      own.add(List.of(edit.getFromUs(), edit.getToUs()));
      if (edit.hasAdjust() && own.size() > applied.getOrDefault(offset, 0)) {
        applied.put(offset, own.size());
        cells.put(
            "RELH",
            new BigDecimal(cells.get("RELH"))
                .add(new BigDecimal(edit.getAdjust().getOffset()))
                .toPlainString());
        cells.put("adjusted", "RELH");
      }
      bad = edit.hasFlag() ? edit.getFlag().getGrade() == ValueFlag.Grade.BAD : bad;
    }
    if (bad && removesFailed) {
      cells.put("RELH", "M");
    }
    return new Row(row.key(), cells);
  }
}
