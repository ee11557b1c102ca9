package org.mesohub.input.ingest.undo;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.mesohub.proto.internal.v1.CommitRecord;
import org.mesohub.proto.internal.v1.RecordedPut;

class FeedsTest {
  @ParameterizedTest
  @CsvSource({
    "PUT, roof, console, 1, 1, true",
    "PUT, mqtt, broker/#, 1, 1, true",
    "COPY, peer, a.csv, 1, 1, true",
    "PUT, logger, table#.dat, 12, 60, true",
    "PUT, logger, table#.dat, 11, 60, false",
    "PUT, ann, station#.csv, 100, 2, false",
    "PUT, ann, export.csv, 100, 1500, false",
    "FLAG, ann, '', 24, 60, false"
  })
  void aFeedIsASenderOrPutsAroundTheClock(
      CommitRecord.Kind kind,
      String principal,
      String source,
      int count,
      long minutes,
      boolean isFeed) {
    var put = RecordedPut.getDefaultInstance();
    var record = CommitRecord.newBuilder().setKind(kind).setPrincipal(principal).addPuts(put);
    List<CommitRecord> records =
        IntStream.range(0, count)
            .mapToObj(i ->
                record
                    .setSource(source.replace("#", "" + i))
                    .setTimeUs(TimeUnit.MINUTES.toMicros(i * minutes))
                    .build())
            .toList();

    assertThat(new Feeds(records.stream()).made(records.get(0), put)).isEqualTo(isFeed);
  }
}
