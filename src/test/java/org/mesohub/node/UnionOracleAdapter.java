package org.mesohub.node;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.mesohub.node.OracleWorld.Row;
import org.mesohub.proto.v1.Quality;
import org.mesohub.proto.v1.QueryRequest;
import org.mesohub.proto.v1.Selection;
import org.mesohub.proto.v1.StationEdit;
import org.mesohub.proto.v1.StationJoin;
import org.mesohub.proto.v1.ValueFlag;

/** Converts the product's messages to the records of {@link UnionOracle} and {@link EditOracle}. */
public final class UnionOracleAdapter {
  private final UnionOracle oracle;

  /**
   * @param owners cluster by network
   */
  public UnionOracleAdapter(Map<String, String> owners) {
    this.oracle = new UnionOracle(owners);
  }

  public EditOracle edits() {
    return oracle.edits();
  }

  /** Adds an edit as its cluster has stored it. */
  public void edit(String cluster, StationEdit edit) {
    edits()
        .add(
            cluster,
            new EditOracle.Edit(
                edit.getId(),
                edit.getNetwork(),
                edit.getStation(),
                edit.getFromUs(),
                edit.getToUs(),
                change(edit)));
  }

  public void put(String cluster, Collection<Row> rows) {
    oracle.put(cluster, rows);
  }

  public void delete(String cluster, Selection selection) {
    oracle.delete(cluster, plain(selection));
  }

  /** The rows of a default query at a cluster, in key order. */
  public List<Row> rows(String at, Selection selection) {
    return oracle.rows(at, plain(selection), false, false);
  }

  public List<Row> rows(String at, QueryRequest query) {
    boolean removesFailed = query.getQuality() == Quality.QUALITY_REMOVE;
    return oracle.rows(at, plain(query.getSelection()), query.getRaw(), removesFailed);
  }

  private static UnionOracle.Selection plain(Selection selection) {
    return new UnionOracle.Selection(
        selection.getFromUs(),
        selection.getToUs(),
        selection.getNetworksList(),
        selection.getStationsList(),
        selection.hasBbox() ? selection.getBbox().getNorth() : null,
        selection.getWhereList().stream()
            .map(c -> new UnionOracle.Below(c.getVariable(), Double.parseDouble(c.getValues(0))))
            .toList());
  }

  private static EditOracle.Change change(StationEdit edit) {
    if (edit.hasRename()) {
      return new EditOracle.Rename(edit.getRename(), edit.hasJoin() ? plain(edit.getJoin()) : null);
    }
    if (edit.hasAdjust()) {
      return new EditOracle.Offset(edit.getAdjust().getOffset());
    }
    if (edit.hasFlag()) {
      return new EditOracle.Flag(edit.getFlag().getGrade() == ValueFlag.Grade.BAD);
    }
    if (edit.hasDescribe()) {
      return new EditOracle.Position();
    }
    throw new IllegalArgumentException("the oracle does not model " + edit);
  }

  private static EditOracle.Join plain(StationJoin join) {
    return new EditOracle.Join(
        join.getSourceFromUs(), join.getSourceToUs(), join.getTargetFromUs(), join.getTargetToUs());
  }
}
