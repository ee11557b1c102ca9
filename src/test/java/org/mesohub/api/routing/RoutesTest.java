package org.mesohub.api.routing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.mesohub.api.routing.Routes.Offer;
import org.mesohub.api.routing.Routes.Use;

class RoutesTest {
  private static Offer lab(Set<String> down) {
    return new Offer(
        "lab", true, Map.of("rio@lab", Set.of(), "soil@lab", Set.of()), Map.of(), down);
  }

  private static Offer hub(String... networks) {
    var offered = new HashMap<String, Set<Grant>>();
    List.of(networks).forEach(network -> offered.put(network, Set.of(Grant.ANONYMOUS)));
    return new Offer("hub", true, offered, Map.of("lab", 1, "far", 2), Set.of());
  }

  @Test
  void the_owners_link_carries_what_it_offers_and_the_hub_the_rest() {
    var routes = Routes.choose(List.of(hub("soil@lab", "valley@lab"), lab(Set.of())), Set.of());

    assertThat(routes.of("hub")).isEqualTo(new Use(Set.of("lab"), Set.of("rio@lab", "soil@lab")));
    assertThat(routes.of("lab")).isEqualTo(new Use(Set.of(), Set.of("valley@lab")));
  }

  @Test
  void a_hub_reaches_only_the_clusters_that_lead_to_its_networks() {
    assertThat(Routes.choose(List.of(hub("soil@lab"), lab(Set.of())), Set.of()).of("hub").reached())
        .isEmpty();
    assertThat(Routes.choose(List.of(hub("deep@far"), lab(Set.of())), Set.of()).of("hub").reached())
        .containsOnly("lab", "far");
  }

  @Test
  void the_hub_takes_over_if_the_owners_link_is_down_or_lacks_a_grant() {
    assertThat(
            Routes.choose(List.of(lab(Set.of("lab")), hub("soil@lab")), Set.of())
                .of("lab")
                .refused())
        .containsExactly("soil@lab");
    assertThat(
            Routes.choose(List.of(lab(Set.of()), hub("soil@lab")), Set.of(Grant.ANONYMOUS))
                .of("lab")
                .refused())
        .containsExactly("soil@lab");
  }

  @Test
  void a_hub_can_name_a_partners_network_only_as_its_chosen_route() {
    var link =
        new LinkNames(
            "hub",
            Set.of(),
            Set.of(),
            Set.of("lab", "site"),
            Set.of("me", "lab", "site"),
            Set.of(),
            name -> false,
            Map.of("lab", Set.of("8")));
    List<String> sent = List.of("uni", "valley@lab", "soil@lab", "8@lab", "own@me", "x@site");

    assertThat(link.toLocal(sent)).containsOnly("uni@hub");
    assertThat(link.using(new Use(Set.of("lab", "site", "me"), Set.of("soil@lab"))).toLocal(sent))
        .containsOnly("uni@hub", "valley@lab");
  }
}
