package org.mesohub.api.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.mesohub.api.AnnouncedNetwork;
import org.mesohub.api.NetworkScope;
import org.mesohub.observation.station.NetworkDescription;

class NetworkDescriptionsTest {
  private List<AnnouncedNetwork> announced = List.of();
  private final NetworkDescriptions descriptions =
      new NetworkDescriptions(() -> Map.of("own", by("Us")), () -> announced);

  private static NetworkDescription by(String institution) {
    return new NetworkDescription("", institution, "", "", "", "not a DOI");
  }

  private static AnnouncedNetwork announce(String network, String peer, String institution) {
    return new AnnouncedNetwork(network, peer, Set.of(), by(institution), List.of(), null, null);
  }

  @Test
  void an_own_description_wins_and_contradicting_ones_are_left_out() {
    announced =
        List.of(announce("own", "a", "A"), announce("8", "a", "A"), announce("8", "b", "B"));
    assertThat(descriptions.shownTo(NetworkView.ALL)).isEqualTo(Map.of("own", by("Us")));
  }

  @Test
  void an_announced_one_is_bounded_changes_the_key_and_needs_a_grant_for_anonymous_readers() {
    String key = descriptions.key();
    announced = List.of(announce("v@lab", "hub", "A\r\n\0" + "b".repeat(999)));

    assertThat(descriptions.of("v@lab", NetworkView.ALL))
        .isEqualTo(new NetworkDescription("", "A " + "b".repeat(252), "", "", "", "", "lab"));
    assertThat(descriptions.key()).isNotEqualTo(key);
    assertThat(descriptions.shownTo(NetworkView.of(NetworkScope.PUBLIC, null)))
        .containsOnlyKeys("own");
  }
}
