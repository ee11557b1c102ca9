package org.mesohub.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.mesohub.observation.station.NetworkDescription;

class OwnerRenamesTest {
  private static final Map<String, String> FOLLOWED = Map.of("rio@lab", "inmet@lab");

  private static AnnouncedNetwork at(String peer, String network, String... former) {
    return new AnnouncedNetwork(
        network, peer, Set.of(), NetworkDescription.NONE, List.of(former), null, null);
  }

  private static OwnerRenames of(Map<String, String> followed, AnnouncedNetwork... announced) {
    return OwnerRenames.of(List.of(announced), peer -> !peer.equals("down"), followed);
  }

  @Test
  void a_former_name_is_neither_an_own_network_nor_that_of_another_owner() {
    assertThat(of(Map.of(), at("lab", "inmet@lab", "rio@lab", "uni", "agro@farm")).current())
        .isEqualTo(FOLLOWED);
  }

  @Test
  void the_owner_prevails_over_a_hub_that_lags_or_lies() {
    assertThat(of(FOLLOWED, at("hub", "rio@lab"), at("lab", "inmet@lab", "rio@lab")))
        .isEqualTo(new OwnerRenames(FOLLOWED, Set.of()));
    assertThat(of(Map.of(), at("hub", "inmet@lab", "rio@lab"), at("lab", "rio@lab")))
        .isEqualTo(OwnerRenames.NONE);
    assertThat(
            of(FOLLOWED, at("hub", "inmet@lab", "rio@lab"), at("lab", "rio@lab", "inmet@lab"))
                .current())
        .isEqualTo(Map.of("inmet@lab", "rio@lab"));
  }

  @Test
  void an_owner_that_was_restored_to_before_its_rename_takes_the_name_back() {
    assertThat(of(FOLLOWED, at("lab", "rio@lab")).current())
        .isEqualTo(Map.of("inmet@lab", "rio@lab"));
    assertThat(of(FOLLOWED, at("lab", "rio@lab"), at("lab", "inmet@lab")))
        .isEqualTo(new OwnerRenames(Map.of(), Set.of("rio@lab")));
  }

  @Test
  void what_a_disconnected_peer_last_announced_changes_nothing() {
    assertThat(of(FOLLOWED, at("down", "rio@lab"), at("down", "b@lab", "a@lab")))
        .isEqualTo(OwnerRenames.NONE);
  }
}
