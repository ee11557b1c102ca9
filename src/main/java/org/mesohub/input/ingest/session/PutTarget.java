package org.mesohub.input.ingest.session;

import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.mesohub.api.PutOptions;
import org.mesohub.api.PutOutcome;
import org.mesohub.input.ingest.buffer.Fingerprint;
import org.mesohub.input.ingest.buffer.PutRows;
import org.mesohub.input.ingest.commit.EarlierReading;
import org.mesohub.input.ingest.commit.PutInfo;
import org.mesohub.observation.station.Edit;

/** This cluster as the destination of received puts. Thread-safe; no method blocks. */
public interface PutTarget {
  /**
   * Commits a put and closes its rows.
   *
   * @param stations the entries of a station list; empty for a put of rows
   * @param begun the recorded puts whose bytes the input begins with
   */
  CompletableFuture<PutOutcome> commit(
      PutInfo info, PutRows rows, List<Edit> stations, List<EarlierReading> begun);

  /** Throws unless there is space to receive a put that may spill to disk. */
  void requireSpace(PutOptions options);

  /** Whether an outcome is recorded under an idempotency key. */
  boolean hasOutcome(PutOptions.Token token);

  /** The puts of files with the same name, newest first. Not for an event loop. */
  List<EarlierReading> earlierReadings(PutOptions options);

  /**
   * The puts that read the same headings, station and period differently. Not for an event loop.
   */
  List<EarlierReading> conflictingReadings(
      Fingerprint table, Set<String> networks, PutOptions options);
}
