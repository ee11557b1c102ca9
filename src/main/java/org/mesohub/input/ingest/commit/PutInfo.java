package org.mesohub.input.ingest.commit;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.PutFindings;
import org.mesohub.api.PutOptions;
import org.mesohub.api.PutOutcome;
import org.mesohub.observation.notice.Notice;
import org.mesohub.proto.internal.v1.TableReading;
import org.mesohub.storage.segment.ChunkId;
import org.mesohub.storage.store.RejectStore.Rejected;

/**
 * The metadata of a put whose input has been parsed.
 *
 * @param content hash of the client's bytes; null without a token
 * @param rejected rows that could not be read
 * @param firstRejects the first rejects, at most {@code IngestLimits.REJECTS_KEPT_MAX}
 * @param withoutPosition rows without a latitude
 * @param stations distinct stations
 * @param days distinct UTC days
 * @param span first and last day; null without rows
 * @param findings rejected cells, and the reader's notes and warnings
 */
public record PutInfo(
    String putId,
    PutOptions options,
    @Nullable ChunkId content,
    String format,
    long rejected,
    List<Rejected> firstRejects,
    long withoutPosition,
    long stations,
    long days,
    PutOutcome.@Nullable Span span,
    PutFindings findings,
    TableReading reading) {

  public PutInfo with(List<Notice> notices) {
    PutFindings all =
        PutFindings.of(
            findings.rejectedCells(),
            Stream.concat(findings.notices().stream(), notices.stream()).toList());
    return new PutInfo(
        putId,
        options,
        content,
        format,
        rejected,
        firstRejects,
        withoutPosition,
        stations,
        days,
        span,
        all,
        reading);
  }
}
