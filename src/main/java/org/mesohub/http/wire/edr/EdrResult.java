package org.mesohub.http.wire.edr;

import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Column;
import org.mesohub.storage.scan.AnswerBatch;
import org.mesohub.storage.scan.AnswerSources;
import org.mesohub.storage.scan.AnswerSources.Source;
import org.mesohub.storage.scan.RowSources;

/**
 * Turns the results of a plan's queries into one document. For each query in turn, call {@link
 * #begin}, {@link #add} and {@link #end}, then write the pieces that it iterates over. Used by one
 * thread at a time.
 */
public final class EdrResult implements Iterator<ResponsePart> {
  private final EdrPlan plan;
  private final Iterator<List<Location>> groups;
  private final SeriesWriter writer;
  private final AnswerSources sources = new AnswerSources();
  private @Nullable SeriesGroup group;
  private Iterator<PositionSeries> series = Collections.emptyIterator();
  private Iterator<ResponsePart> pieces = Collections.emptyIterator();
  private int stations;

  public EdrResult(EdrPlan plan) {
    this.plan = plan;
    this.groups = plan.groups.iterator();
    this.writer = new SeriesWriter(plan);
  }

  /** Whether another query is needed. */
  public boolean wantsMore() {
    return groups.hasNext() && stations < plan.request.limit;
  }

  public boolean isEmpty() {
    return stations == 0;
  }

  public void begin(List<Column> header) {
    series = Collections.emptyIterator();
    pieces = Collections.emptyIterator();
    group = new SeriesGroup(plan, groups.next(), header);
  }

  /** Returns the heap that the rows of this query now take. */
  public long add(AnswerBatch batch) {
    SeriesGroup open = Objects.requireNonNull(group);
    open.add(batch);
    return open.bytes();
  }

  /** Ends the current query. */
  public void end() {
    List<List<PositionSeries>> found =
        Objects.requireNonNull(group).stations().limit(plan.request.limit - stations).toList();
    stations += found.size();
    List<PositionSeries> all = found.stream().flatMap(List::stream).toList();
    all.forEach(this::credit);
    series = all.iterator();
  }

  private void credit(PositionSeries one) {
    List<Source> last = List.of();
    for (PositionSeries.Run run : one.runs) {
      RowSources byRow = run.batch().sources();
      for (int row = run.from(); row < run.to(); row++) {
        List<Source> own = byRow == null ? List.of() : byRow.of(row);

        if (!own.equals(last)) {
          sources.add(one.location.site().key().network(), own);
          last = own;
        }
      }
    }
  }

  @Override
  public boolean hasNext() {
    return pieces.hasNext() || series.hasNext();
  }

  @Override
  public ResponsePart next() {
    if (!pieces.hasNext()) {
      pieces = writer.pieces(series.next()).iterator();
    }
    return pieces.next();
  }

  /** Of the rows that are written. */
  public AnswerSources sources() {
    return sources;
  }

  /** The end of a document that is not {@link #isEmpty empty}, with further members. */
  public String tail(Map<String, String> members) {
    return writer.tail(members);
  }
}
