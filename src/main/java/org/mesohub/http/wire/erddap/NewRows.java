package org.mesohub.http.wire.erddap;

import java.util.List;
import org.mesohub.format.ByteBuilder;
import org.mesohub.http.wire.table.JsonLinesWriter;
import org.mesohub.http.wire.table.Rows;
import org.mesohub.observation.Column;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.storage.scan.AnswerBatch;
import org.mesohub.storage.scan.InvalidQueryException;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.ScanHint;

/**
 * Rows that came after a commit, as server-sent events: each as an object in an event {@code row},
 * and then the commit up to which they are complete in one that carries it as its id, from which a
 * client goes on when it comes back. Used by one thread at a time.
 */
public final class NewRows {
  private final TableRequest request;
  private volatile Matching matching;
  private final JsonLinesWriter writer;
  private final ByteBuilder lines = new ByteBuilder(16 * 1024);

  public NewRows(TableRequest request) {
    if (request.derives()) {
      throw new InvalidQueryException(
          ".derive: events carry only stored values; request the rows from /erddap/tabledap");
    }
    this.request = request;
    this.matching = new Matching(request);
    this.writer = new JsonLinesWriter(request.columns(), true, false);
  }

  /** Which rows may be among them. */
  public Query query() {
    return request.query().hinting(ScanHint.NONE);
  }

  /** Whether rows take coordinates from station records. */
  public boolean needsPlaces() {
    return request.needsPlaces();
  }

  /** Replaces the positions of stations; call it before {@link #begin}. */
  public void update(Places current) {
    matching = new Matching(request.at(current));
  }

  /** An answer begins, with the columns of its header. */
  public void begin(List<Column> columns) {
    matching.begin(columns);
  }

  /** As {@link TableAnswer#pieceRows}. */
  public int pieceRows(ObservationBatch batch) {
    return matching.pieceRows(batch, writer);
  }

  /** Appends those rows of a batch that came after a commit and up to another. */
  public void rows(AnswerBatch batch, long after, long upTo, ByteBuilder out) {
    int[] origin = batch.origin();
    if (origin == null) {
      return;
    }
    Rows rows =
        matching.of(
            batch.rows(),
            row -> {
              long commit = batch.origins().get(origin[row]).commit();
              return commit > after && commit <= upTo;
            });
    lines.clear();
    writer.rows(rows, lines);
    int from = 0;
    for (int i = 0; i < lines.size(); i++) {
      if (lines.array()[i] == '\n') {
        out.append("event: row\ndata: ");
        out.append(lines.array(), from, i + 1 - from);
        out.append('\n');
        from = i + 1;
      }
    }
  }

  /** Stops work on rows that is under way, as nobody waits for it; callable from any thread. */
  public void cancel() {
    matching.cancel();
  }

  /** Appends that everything up to a commit has been told. */
  public static void complete(long commit, ByteBuilder out) {
    out.append("id: " + commit + "\nevent: commit\ndata: " + commit + "\n\n");
  }
}
