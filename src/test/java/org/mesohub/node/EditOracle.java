package org.mesohub.node;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.mesohub.node.OracleWorld.Key;
import org.mesohub.node.OracleWorld.Row;
import org.mesohub.proto.v1.StationEdit;
import org.mesohub.proto.v1.ValueFlag;

/**
 * What the edits of a federation do to its rows: offsets and flags of RELH, renames and positions.
 */
public final class EditOracle {
  private record Made(String cluster, StationEdit edit) {}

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
    inForce.add(new Made(cluster, edit));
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
    var current = new HashMap<String, String>();
    for (Made made : inForce) {
      if (made.edit.hasRename()) {
        List<String> ids = List.of(made.edit.getStation(), made.edit.getRename());
        ids.forEach(id -> current.putIfAbsent(id, id));
        List<String> merged = ids.stream().map(current::get).toList();
        current.replaceAll((id, name) -> merged.contains(name) ? made.edit.getRename() : name);
      }
    }
    return current.getOrDefault(station, station);
  }

  private Stream<StationEdit> covering(String at, Key key) {
    return inForce.stream()
        .filter(
            made ->
                made.cluster.equals(at)
                    || made.cluster.equals(owners.getOrDefault(key.network(), made.cluster)))
        .map(Made::edit)
        .filter(
            edit ->
                edit.getNetwork().equals(key.network())
                    && current(edit.getStation()).equals(key.station()))
        .filter(edit -> edit.getFromUs() <= key.time() && key.time() < edit.getToUs());
  }

  /** Whether a record places the station of a row; all are inside every box. */
  boolean isPlaced(String at, Key key) {
    return covering(at, key).anyMatch(StationEdit::hasDescribe);
  }

  /** A row under its current id as a cluster returns it. */
  Row reviewed(String at, Row row, boolean removesFailed) {
    var cells = new TreeMap<>(row.cells());
    if (!cells.containsKey("RELH")) {
      return row;
    }
    boolean bad = false;
    for (StationEdit edit : covering(at, row.key()).toList()) {
      if (edit.hasAdjust()) {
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
