package org.mesohub.format;

import java.util.List;
import org.mesohub.format.read.ForwardingSink;
import org.mesohub.observation.ObservationBatch;

/** A decorator that reduces a reader's activity to progress and checkpoints, such as rejects. */
public abstract class MeteredSink extends ForwardingSink {
  protected MeteredSink(RowSink sink) {
    super(sink);
  }

  /** Called after the sink has accepted rows or stations. */
  protected abstract void progress();

  @Override
  public abstract void checkpoint(long unpackedBytes);

  @Override
  public final void batch(ObservationBatch batch) {
    super.batch(batch);
    progress();
  }

  @Override
  public final void stations(List<StationRecord> stations) {
    super.stations(stations);
    progress();
  }

  @Override
  public final void reject(Reject reject) {
    super.reject(reject);
    checkpoint(0);
  }

  @Override
  public final void rejectCell(Reject reject) {
    super.rejectCell(reject);
    checkpoint(0);
  }
}
