package org.mesohub.node.coordination;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.OptionalInt;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FailureToleranceTest {
  @ParameterizedTest
  @CsvSource({
    "1,1,1,0,1 of 1",
    "2,2,2,0,add a third",
    "3,3,3,1,3 of 3",
    "3,3,2,1,3 of 3",
    "3,2,2,0,2 of 3",
    "3,1,1,0,2 needed",
    "3,3,1,0,cluster.replication",
    "3,3,0,0,repair",
    "3,3,,0,not confirmed",
    "4,4,3,1,3 needed",
    "5,5,3,2,5 of 5",
    "5,5,2,1,repair",
    "7,7,3,2,cluster.replication"
  })
  void the_scarcer_of_voters_and_replicas_decides(
      int voters, int available, Integer replicas, int failures, String reason) {
    var found =
        FailureTolerance.of(
            voters, available, replicas == null ? OptionalInt.empty() : OptionalInt.of(replicas));
    assertThat(found.failures()).isEqualTo(failures);
    assertThat(found.reason()).contains(reason);
  }

  @ParameterizedTest
  @CsvSource({"0,0", "1,0", "2,1", "3,2", "5,2"})
  void clients_need_a_surviving_contact(int contacts, int failures) {
    assertThat(FailureTolerance.of(5, 5, OptionalInt.of(3)).withContacts(contacts).failures())
        .isEqualTo(failures);
  }
}
