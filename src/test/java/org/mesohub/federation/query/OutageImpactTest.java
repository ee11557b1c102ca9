package org.mesohub.federation.query;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.mesohub.api.KnownHoldings;
import org.mesohub.api.routing.LinkNames;
import org.mesohub.federation.query.OutageImpact.Route;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.StationSelector;
import org.mesohub.storage.scan.Selection;

class OutageImpactTest {
  private enum State {
    CURRENT,
    LATE,
    DOWN
  }

  /** A cluster with one network of its own name, which has the station of that name. */
  private static Route route(String peer, int hops, String cluster, State state) {
    var known =
        new KnownHoldings(
            cluster, peer, hops, Set.of(cluster), Map.of(cluster, Set.of(cluster)), Map.of(), 0);
    return new Route(
        known,
        LinkNames.of(peer, null),
        state == State.CURRENT,
        state == State.DOWN,
        Set.of(),
        Set.of());
  }

  private static Route down(Set<String> networks, Set<String> joint, Set<String> required) {
    return new Route(
        new KnownHoldings("lab", "lab", 0, networks, Map.of(), Map.of(), 0),
        LinkNames.of("lab", joint),
        false,
        true,
        required,
        Set.of());
  }

  private static Set<String> unaffected(String stations, Route... routes) {
    List<StationSelector> named =
        Stream.of(stations.split(" "))
            .filter(id -> !id.isEmpty())
            .map(StationSelector::parse)
            .toList();
    return new OutageImpact(
            Selection.ALL.withStations(named),
            List.of(routes),
            Set.of("uni"),
            List.of(new StationKey("uni", "FUEN")))
        .unaffected();
  }

  @Test
  void every_station_must_be_known_elsewhere() {
    Route lab = route("lab", 0, "lab", State.DOWN);
    Route farm = route("farm", 0, "farm", State.CURRENT);
    assertThat(unaffected("FUEN farm uni/NEW", lab, farm)).containsExactly("lab");
    for (String stations : List.of("", "FUEN lab", "FUEN NEW", "FUEN new/FUEN", "lab/NEW")) {
      assertThat(unaffected(stations, lab, farm)).as(stations).isEmpty();
    }
  }

  @Test
  void a_peer_that_responds_is_asked_while_its_digest_is_late() {
    assertThat(unaffected("uni/FUEN", route("lab", 0, "lab", State.LATE))).isEmpty();
  }

  @Test
  void a_network_that_was_never_listed_may_have_any_station() {
    Route lab = down(Set.of("valley"), null, Set.of());
    assertThat(unaffected("FUEN", lab)).isEmpty();
    assertThat(unaffected("uni/FUEN", lab)).containsExactly("lab");
  }

  @Test
  void a_cluster_on_the_way_to_a_needed_one_is_needed() {
    Route[] chain = {
      route("hub", 0, "hub", State.CURRENT),
      route("hub", 1, "mid", State.DOWN),
      route("hub", 2, "far", State.DOWN)
    };
    assertThat(unaffected("far/X", chain)).isEmpty();
    assertThat(unaffected("mid/X", chain)).containsExactly("far");
  }

  @Test
  void an_unheard_partner_may_hold_only_joint_and_qualified_names() {
    Route partner = down(null, Set.of("8"), Set.of("8"));
    assertThat(unaffected("uni/X new/X", partner)).containsExactly("lab");
    assertThat(unaffected("8/X", partner)).isEmpty();
    assertThat(unaffected("uni@lab/X", partner)).isEmpty();
    assertThat(unaffected("uni/X", down(null, null, Set.of()))).isEmpty();
  }

  @Test
  void joint_and_overflowed_networks_count_without_being_announced() {
    for (String stations : List.of("", "FUEN", "uni/FUEN")) {
      assertThat(unaffected(stations, down(Set.of(), null, Set.of("uni")))).isEmpty();
      assertThat(unaffected(stations, down(Set.of(), null, Set.of()))).containsExactly("lab");
    }
  }
}
