package org.mesohub.api.routing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mesohub.api.routing.Grant.ANONYMOUS;
import static org.mesohub.api.routing.Grant.COPY;
import static org.mesohub.api.routing.Grant.FORWARD;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.mesohub.observation.station.Disclosure;
import org.mesohub.observation.station.Disclosures;

class AccessRulesTest {
  private static final List<String> NETWORKS =
      List.of("new", "open", "plain", "sealed", "a@lab", "f@lab", "new@lab");

  private static AccessRules rules(boolean transit) {
    Set<Grant> all = Set.of(FORWARD, ANONYMOUS, COPY);
    return new AccessRules(
        new Sharing(Map.of("sealed", Set.of())),
        Map.of(
            "farm",
            Map.of(
                "plain", Set.of(), "open", all, "sealed", all, "a@lab", all, "f@lab", all,
                "objects", Set.of()),
            "lab",
            Map.of("f@lab", all)),
        Set.of("gone"),
        Map.of("a@lab", Set.of(ANONYMOUS), "f@lab", Set.of(FORWARD, COPY)),
        Set.of("lab", "farm"),
        Set.of(),
        transit,
        Disclosures.DEFAULT);
  }

  @ParameterizedTest
  @CsvSource({
    "farm, false, f@lab open plain",
    "other farm, false, f@lab open",
    "(anonymous) farm, false, open",
    "farm other, false, open plain",
    "lab farm, true, open",
    "lab, true, ''",
    "gone, true, ''",
    "gone other, true, ''",
    "gone farm, true, f@lab open",
    "other, false, new open plain",
    "other, true, f@lab new open plain",
    "(anonymous) other, true, new open plain",
    "(anonymous), false, a@lab new open plain"
  })
  void a_path_reads_what_each_of_its_readers_may(String path, boolean transit, String expected) {
    assertThat(String.join(" ", rules(transit).along(List.of(path.split(" "))).among(NETWORKS)))
        .isEqualTo(expected);
  }

  @Test
  void a_hub_grants_no_more_than_the_owner_and_no_copy() {
    assertThat(rules(false).grants("farm", NETWORKS)).containsEntry("f@lab", Set.of(FORWARD));
  }

  @Test
  void another_owners_choices_are_passed_on_and_indoor_sensors_need_both() {
    var owner =
        new Disclosure(false, false, Set.of("gate", "indoor_humidity"), Set.of(), Set.of("mast"));
    Disclosure passed = Disclosure.DEFAULT.passingOn(owner);
    assertThat(passed)
        .isEqualTo(new Disclosure(false, false, Set.of("gate"), Set.of(), Set.of("mast")));
    Disclosure chosen = Disclosure.DEFAULT.withIndoor(true);
    assertThat(chosen.passingOn(owner)).isEqualTo(owner);
    assertThat(chosen.passingOn(chosen).indoor()).isTrue();
    assertThat(Disclosure.DEFAULT.passingOn(chosen).indoor()).isFalse();
  }

  @Test
  void objects_must_be_shared_and_never_include_input_files() {
    assertThat(rules(false).to("lab").allowsObject("radar/1")).isFalse();
    var rules =
        new AccessRules(
            Sharing.OPEN,
            rules(false).partners(),
            Set.of(),
            Map.of(),
            Set.of(),
            Set.of(),
            false,
            Disclosures.DEFAULT);
    assertThat(rules.to("farm").allowsObject("radar/1")).isTrue();
    assertThat(rules.to("farm").allowsObject("sources/1")).isFalse();
  }

  @Test
  void only_the_loss_of_a_requested_network_revokes_a_request() {
    NetworkAccess more = rules(false).to("farm");
    NetworkAccess less = rules(false).beyond("farm");
    assertThat(more.isRevokedBy(less, List.of())).isTrue();
    assertThat(more.isRevokedBy(less, List.of("plain"))).isTrue();
    assertThat(more.isRevokedBy(less, List.of("open", "new"))).isFalse();
    assertThat(less.isRevokedBy(more, List.of())).isFalse();
    assertThat(NetworkAccess.ALL.isRevokedBy(more, List.of())).isTrue();
  }
}
