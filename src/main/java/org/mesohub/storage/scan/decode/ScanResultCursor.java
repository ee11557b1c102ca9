package org.mesohub.storage.scan.decode;

import java.util.concurrent.CancellationException;
import org.jspecify.annotations.Nullable;
import org.mesohub.storage.scan.Answer;
import org.mesohub.storage.scan.AnswerBatch;
import org.mesohub.storage.scan.AnswerHeader;
import org.mesohub.storage.scan.AnswerSources;
import org.mesohub.storage.scan.result.ResultSlicer;

/** The result of a query: the output of its scan in slices, up to the row limit. */
public final class ScanResultCursor implements Answer {
  private final AnswerHeader header;
  private final AnswerSources sources = new AnswerSources();
  private final Cursor<AnswerBatch> pipeline;
  private volatile boolean closed;
  private long left;
  private @Nullable ResultSlicer slices;

  /**
   * @param limit most rows, 0 for no limit
   */
  public ScanResultCursor(AnswerHeader header, Cursor<AnswerBatch> pipeline, long limit) {
    this.header = header;

    this.pipeline = pipeline;
    this.left = limit == 0 ? Long.MAX_VALUE : limit;
  }

  @Override
  public AnswerHeader header() {
    return header;
  }

  @Override
  public AnswerSources sources() {
    return sources;
  }

  @Override
  public @Nullable AnswerBatch next() {
    if (left == 0) {
      return null;
    }
    AnswerBatch batch = nextSlice();
    if (batch == null) {
      return null;
    }
    if (batch.rows().rows() > left) {
      batch = batch.part(0, (int) left);
    }
    left -= batch.rows().rows();
    sources.add(batch);
    return batch;
  }

  private @Nullable AnswerBatch nextSlice() {
    if (closed) {
      throw new CancellationException("the response was closed");
    }
    AnswerBatch slice = slices == null ? null : slices.next();
    if (slice != null) {
      return slice;
    }
    slices = null;
    AnswerBatch whole = pipeline.next();
    slices = whole == null ? null : new ResultSlicer(whole);
    return slices == null ? null : slices.next();
  }

  @Override
  public void close() {
    closed = true;
    pipeline.close();
  }
}
