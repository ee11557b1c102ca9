package org.mesohub.node.released;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The comparisons with a release can fail. */
class ComparisonTest {
  @TempDir Path folder;

  private Corrections corrections(String... lines) throws IOException {
    return new Corrections(Files.write(folder.resolve("corrected.tsv"), List.of(lines)));
  }

  @Test
  void a_correction_accepts_one_new_result_of_one_subject() throws IOException {
    Corrections corrections = corrections("a.csv\t" + Digest.of("48 rows") + "\trows were lost");

    corrections.check("a.csv", "4 rows", "48 rows");
    corrections.check("b.csv", "4 rows", "4 rows");
    assertThatThrownBy(() -> corrections.check("a.csv", "4 rows", "47 rows"))
        .hasMessageContaining("a.csv\t" + Digest.of("47 rows"));
    assertThatThrownBy(() -> corrections.check("b.csv", "4 rows", "48 rows"))
        .hasMessageContaining("b.csv has changed");
    assertThatThrownBy(() -> corrections.check("a.csv", "4 rows", "4 rows"))
        .hasMessageContaining("remove its line");
    assertThatThrownBy(() -> corrections.checkSubjects(List.of("b.csv")))
        .hasMessageContaining("a.csv");
  }

  @Test
  void a_correction_needs_a_reason() {
    assertThatThrownBy(() -> corrections("a.csv\t0123456789ab\t")).hasMessageContaining("reason");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {"rows":[{"sum":1.50,"note":null}]}                        | true
          {"notices":[],"rows":[{"note":null,"sum":1.50,"doubt":0}]} | true
          {"rows":[{"sum":1.5,"note":null}]}                         | false
          {"rows":[{"sum":1.50}]}                                    | false
          {"rows":[{"sum":1.50,"note":null},{}]}                     | false
          {"rows":[]}                                                | false
          """)
  void json_may_only_gain_members(String body, boolean isEqual) {
    String head = "200 application/json;charset=UTF-8\n";
    String released = head + "{\"rows\":[{\"sum\":1.50,\"note\":null}]}";

    String actual = Responses.asReleased(head + body, released);

    assertThat(actual.equals(Responses.asReleased(released, released))).isEqualTo(isEqual);
  }
}
