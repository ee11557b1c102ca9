package org.mesohub.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mesohub.observation.TimeRange.TIME_END_MICROS;
import static org.mesohub.observation.TimeRange.TIME_MIN_MICROS;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.mesohub.grpc.wire.RequestCodec;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.notice.Severity;
import org.mesohub.proto.v1.DaysRequest;
import org.mesohub.proto.v1.Selection;

class RangeCodecTest {
  private static final List<Long> BOUNDS = List.of(TIME_MIN_MICROS, -5L, 0L, 5L, TIME_END_MICROS);

  @Test
  void a_written_range_means_the_same_in_both_forms_and_gets_no_notice() {
    for (long from : BOUNDS) {
      for (long to : BOUNDS) {
        var range = new TimeRange(from, to);
        Selection sent = RangeCodec.write(range, Selection.newBuilder()).build();
        DaysRequest days = RangeCodec.write(range, DaysRequest.newBuilder()).build();

        assertThat(RequestCodec.notices(sent)).as("%s", range).isEmpty();
        assertThat(
                List.of(
                    RangeCodec.read(sent),
                    RangeCodec.read(sent.toBuilder().clearRange().build()),
                    RequestCodec.deletion(sent).range(),
                    RangeCodec.read(days),
                    RangeCodec.read(days.toBuilder().clearRange().build())))
            .as("%s", range)
            .allMatch(read -> range.isEmpty() ? read.isEmpty() : read.equals(range));
      }
    }
  }

  @Test
  void an_absent_bound_is_open_and_0_is_1970() {
    assertThat(read(Selection.Range.newBuilder().setFromUs(-5)))
        .isEqualTo(new TimeRange(-5, TIME_END_MICROS));
    assertThat(read(Selection.Range.newBuilder().setFromUs(0)))
        .isEqualTo(new TimeRange(0, TIME_END_MICROS));
    assertThat(read(Selection.Range.newBuilder().setToUs(0)))
        .isEqualTo(new TimeRange(TIME_MIN_MICROS, 0));
    assertThat(read(Selection.Range.newBuilder())).isEqualTo(TimeRange.ALL);
  }

  private static TimeRange read(Selection.Range.Builder range) {
    return RequestCodec.selection(
            Selection.newBuilder().setFromUs(7).setToUs(9).setRange(range).build())
        .range();
  }

  @ParameterizedTest
  @CsvSource({
    "-5, 0, range_ends_in_1970",
    "0, 5, range_starts_in_1970",
    "0, -5, range_starts_in_1970"
  })
  void an_ambiguous_0_stays_1970_and_gets_a_warning(long from, long to, String code) {
    Selection sent = Selection.newBuilder().setFromUs(from).setToUs(to).build();

    assertThat(RequestCodec.selection(sent).range()).isEqualTo(new TimeRange(from, to));
    assertThat(RequestCodec.notices(sent))
        .singleElement()
        .matches(one -> one.code().id().equals(code) && one.severity() == Severity.WARNING);
  }

  @ParameterizedTest
  @CsvSource({"0, 0", "5, 0", "-5, 5"})
  void other_plain_bounds_get_no_notice(long from, long to) {
    assertThat(RequestCodec.notices(Selection.newBuilder().setFromUs(from).setToUs(to).build()))
        .isEmpty();
  }

  @Test
  void a_deletion_must_confirm_its_range_in_the_plain_fields() {
    var from5 = Selection.Range.newBuilder().setFromUs(5);
    for (Selection.Builder rows :
        List.of(
            Selection.newBuilder().setRange(from5),
            Selection.newBuilder().setRange(from5).setFromUs(4),
            Selection.newBuilder().setRange(Selection.Range.getDefaultInstance()))) {
      assertThatThrownBy(() -> RequestCodec.deletion(rows.build()))
          .isInstanceOf(ApiException.class)
          .hasMessageStartingWith("selection.range:");
    }
  }
}
