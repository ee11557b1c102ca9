package org.mesohub.api.routing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.mesohub.api.routing.Contradictions.Heard;

class ContradictionsTest {
  private final About self = about("utah", "01", "8");

  private static About about(String cluster, String identity, String... owned) {
    return new About(cluster, identity, new TreeSet<>(Arrays.asList(owned)), 0);
  }

  private static Heard heard(String where, String cluster, String identity, String... owned) {
    return new Heard(about(cluster, identity, owned), where);
  }

  @Test
  void clusters_that_agree_are_told_nothing_however_often_they_are_met() {
    assertThat(
            Contradictions.of(
                self,
                List.of(
                    heard("at h:1", "idaho", "02", "9"),
                    heard("at h:2", "idaho", "02", "9"),
                    heard("behind idaho", "nevada", "03"),
                    heard("behind hub", "utah", "01", "8"),
                    heard("at h:3", "old", ""),
                    heard("at h:4", "old", ""))))
        .isEmpty();
  }

  @Test
  void one_name_of_two_clusters_is_told_wherever_they_are() {
    assertThat(
            Contradictions.of(
                self, List.of(heard("at h:1", "idaho", "02"), heard("behind hub", "idaho", "04"))))
        .singleElement()
        .asString()
        .startsWith("2 clusters are named idaho: at h:1, behind hub.");
    assertThat(Contradictions.of(self, List.of(heard("behind hub", "utah", "05"))))
        .singleElement()
        .asString()
        .startsWith("2 clusters are named utah: behind hub, this one.");
  }

  @Test
  void a_peer_that_is_this_cluster_is_told() {
    assertThat(Contradictions.of(self, List.of(heard("at h:1", "utah", "01", "8"))))
        .singleElement()
        .asString()
        .contains("at h:1 is this cluster itself");
  }

  @Test
  void a_network_that_two_claim_is_told_once() {
    assertThat(
            Contradictions.of(
                self,
                List.of(
                    heard("at h:1", "idaho", "02", "8", "9"),
                    heard("behind hub", "idaho", "02", "8", "9"),
                    heard("behind hub", "nevada", "03", "9"))))
        .hasSize(2)
        .anyMatch(text -> text.startsWith("network 8 is claimed by idaho and utah"))
        .anyMatch(text -> text.startsWith("network 9 is claimed by idaho and nevada"));
  }
}
