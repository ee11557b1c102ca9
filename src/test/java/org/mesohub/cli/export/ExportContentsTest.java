package org.mesohub.cli.export;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.Function;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.mesohub.observation.Day;
import org.mesohub.observation.TimeRange;
import org.mesohub.proto.v1.QueryEnd;
import org.mesohub.storage.scan.AnswerSources;

class ExportContentsTest {
  private static final TimeRange MONTH = new TimeRange(0, 30 * Day.MICROS);

  /** Credits a month of a feed that has a new source at each step. */
  private static ExportContents credited(long stepMicros) {
    Function<TimeRange, QueryEnd> read =
        range -> {
          long first = (range.fromMicros() + stepMicros - 1) / stepMicros;
          long end = (range.toMicros() + stepMicros - 1) / stepMicros;
          var result = QueryEnd.newBuilder().setMoreSources(end - first > AnswerSources.TOLD_MAX);
          LongStream.range(first, end)
              .limit(AnswerSources.TOLD_MAX)
              .forEach(step -> result.addSourcesBuilder().setSource("file" + step));
          return result.build();
        };
    var contents = new ExportContents();
    contents.credit(MONTH, read.apply(MONTH), read);
    return contents;
  }

  @Test
  void all_sources_are_found_although_a_read_lists_only_some() {
    ExportContents contents = credited(300_000_000);

    assertThat(contents.hasAllSources).isTrue();
    assertThat(contents.sources).hasSize(30 * 288);
  }

  @Test
  void too_many_sources_in_an_hour_are_reported() {
    assertThat(credited(1_000_000).hasAllSources).isFalse();
  }
}
