package org.mesohub.cli.read;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.mesohub.cli.client.NodeClient;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnBuilder;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.ValueKind;
import org.mesohub.proto.v1.CommitsRequest;
import org.mesohub.storage.scan.AnswerBatch;

/** Adds to a history who wrote each version and, if it has deletions, who removed it. */
final class PrincipalColumns {
  private static final Column WRITER = new Column("principal", "", 0, 0, "", ValueKind.TEXT);
  private static final Column DELETER = new Column("deleted_by", "", 0, 0, "", ValueKind.TEXT);

  private final Map<Long, String> principals = new HashMap<>();
  private final boolean deletions;

  /** Reads the list of commits, so the query must have its snapshot by now. */
  PrincipalColumns(NodeClient client, boolean deletions) {
    this.deletions = deletions;
    CommitPages.read(
        client,
        CommitsRequest.getDefaultInstance(),
        Long.MAX_VALUE,
        commit -> principals.put(commit.getCommit(), commit.getPrincipal()));
  }

  List<Column> columns() {
    return deletions ? List.of(WRITER, DELETER) : List.of(WRITER);
  }

  /** The batch with these columns before its own. */
  AnswerBatch addTo(AnswerBatch batch) {
    ObservationBatch rows = batch.rows();
    int[] origin = Objects.requireNonNull(batch.origin());
    // A copy carries the commit number of its own cluster.
    long[] written =
        Arrays.stream(origin, 0, rows.rows())
            .mapToObj(batch.origins()::get)
            .mapToLong(from -> from.cluster().isEmpty() ? from.commit() : 0)
            .toArray();
    List<ColumnVector> columns = new ArrayList<>(List.of(names(WRITER, written, rows.rows())));
    if (deletions) {
      var deleted = (ColumnVector.Decimals) rows.columns().get(0);
      columns.add(names(DELETER, deleted.unscaled(), rows.rows()));
    }
    columns.addAll(rows.columns());
    return new AnswerBatch(rows.withColumns(columns), batch.flags(), batch.origins(), origin);
  }

  private ColumnVector names(Column column, long[] commits, int rows) {
    var names = new ColumnBuilder(column, rows);
    for (int row = 0; row < rows; row++) {
      String name = principals.getOrDefault(commits[row], "");
      if (!name.isEmpty()) {
        names.text(row, name);
      }
    }
    return names.vector(rows);
  }
}
