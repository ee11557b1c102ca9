package org.mesohub.observation;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class VerdictTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          0          | UNKNOWN | UNKNOWN
          1          | UNKNOWN | FAILED
          17         | UNKNOWN | FAILED
          1.0        | UNKNOWN | UNKNOWN
          1, 2       | FAILED  | FAILED
          1001       | FAILED  | FAILED
          passed:1   | PASSED  | PASSED
          passed:bad | PASSED  | PASSED
          failed:0   | FAILED  | FAILED
          k          | FAILED  | FAILED
          K          | PASSED  | PASSED
          E          | UNKNOWN | UNKNOWN
          """)
  void bareNumbersFailOnlyAtSynoptic(String flag, Verdict elsewhere, Verdict atSynoptic) {
    assertThat(Verdict.of(flag, false)).isEqualTo(elsewhere);
    assertThat(Verdict.of(flag, true)).isEqualTo(atSynoptic);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "bad",
        "FAIL",
        "Suspect",
        "not OK",
        "not-ok",
        "not very good",
        "not checked - suspect",
        "not_checked_suspect",
        "no data; bad",
        "no spike but stuck",
        "probably_bad_data",
        "out_of_range",
        "outside_valid_range",
        "suspect_or_of_high_interest",
        "rangeError"
      })
  void objectionsFail(String words) {
    assertThat(Verdict.of(words, false)).isEqualTo(Verdict.FAILED);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "good",
        "OK",
        "probably_good_data",
        "not_evaluated",
        "no_qc_performed",
        "no_error",
        "no errors - ok",
        "no_errors_ok",
        "not checked, good",
        "no spike or error",
        "not checked for errors",
        "QC: good",
        "value_changed",
        "quality_good"
      })
  void approvalsAndNeutralWordsPass(String words) {
    assertThat(Verdict.of(words, false)).isEqualTo(Verdict.PASSED);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "no", "badge", "below_valid_range", "low_battery"})
  void otherWordsAreUnknown(String words) {
    assertThat(Verdict.of(words, true)).isEqualTo(Verdict.UNKNOWN);
  }
}
