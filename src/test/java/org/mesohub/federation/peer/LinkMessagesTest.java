package org.mesohub.federation.peer;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.TextFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.mesohub.api.routing.LinkNames;
import org.mesohub.federation.FederationSettings.Dial;
import org.mesohub.federation.FederationSettings.Peer;
import org.mesohub.proto.v1.RelayedQuery;
import org.mesohub.proto.v1.VersionContext;

class LinkMessagesTest {
  /** Fields that other classes translate, that name no network, or that peers do not exchange. */
  private static final Set<String> EXEMPT =
      Set.of(
          "QueryResponse.batch",
          "Notice.arguments",
          "Digest.networks",
          "StationInfo.network_name",
          "StationFields.network_name",
          "StationEdit.station",
          "QueryRequest.explain",
          "StatsRequest.explain",
          "PeersResponse.peers",
          "PeersResponse.readers");

  private static LinkNames names(Set<String> joint) {
    return new LinkNames(
        "hub",
        joint,
        Set.of("former"),
        Set.of("lab"),
        Set.of("me", "farm"),
        Set.of("lab", "far"),
        Set.of("own@lab")::contains,
        Map.of("farm", Set.of("9")));
  }

  private static PeerTracker partner() {
    var tracker =
        new PeerTracker(
            new Peer(
                "hub", List.of(), Dial.IN, null, null, true, null, null, false, Set.of("8"), null),
            () -> 0);
    tracker.registerNames(() -> names(Set.of("8")));
    return tracker;
  }

  @ParameterizedTest
  @CsvSource({
    "uni,uni@hub,uni",
    "8,8,8",
    "v@lab,v@lab,v@lab",
    "v@me,,",
    "v@farm,,",
    "v@far,,",
    "a@b,a@b@hub,a@b",
    "own@lab,own@lab@hub,own@lab",
    "former,former@hub,former@hub"
  })
  void names_map_one_to_one(String remote, String fromPartner, String fromPeer) {
    assertThat(names(Set.of("8")).toLocal(remote)).isEqualTo(fromPartner);
    assertThat(names(null).toLocal(remote)).isEqualTo(fromPeer);
    if (fromPartner != null) {
      assertThat(names(Set.of("8")).toRemote(fromPartner)).isEqualTo(remote);
      assertThat(names(null).toRemote(fromPeer)).isEqualTo(remote);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "query { selection { networks: 'own' } }",
        "query { selection { stations: 'own/A' } }",
        "parts { networks: 'own' }"
      })
  void a_request_for_own_networks_does_not_become_one_for_all(String text) throws Exception {
    assertThat(
            LinkMessages.toRemote(
                partner(), partner().names(), TextFormat.parse(text, RelayedQuery.class)))
        .isNull();
  }

  @Test
  void deletions_cover_only_the_partners_networks() throws Exception {
    var sent =
        TextFormat.parse(
            "deletions { selection { stations: 'A' } } deletions { selection { networks: 'v@me' } } deletions { reverted { selection { networks: 'v' stations: 'v/A' } } }",
            VersionContext.class);
    assertThat(LinkMessages.toLocal(partner(), sent))
        .isEqualTo(
            TextFormat.parse(
                "deletions { selection { stations: 'A' networks: '8' } } deletions { reverted { selection { networks: 'v@hub' stations: 'v@hub/A' } } }",
                VersionContext.class));
  }

  @Test
  void every_field_that_can_name_a_network_is_translated() {
    var missing = new TreeSet<String>();
    for (var method :
        RelayedQuery.getDescriptor()
            .getFile()
            .findServiceByName("FederationService")
            .getMethods()) {
      namesNetworks(method.getInputType(), missing);
      namesNetworks(method.getOutputType(), missing);
    }
    assertThat(missing).isEmpty();
  }

  private static boolean namesNetworks(Descriptor type, Set<String> missing) {
    List<String> listed =
        LinkMessages.FIELDS.getOrDefault(type.getName(), List.of()).stream()
            .map(name -> name.replace("?", ""))
            .toList();
    assertThat(listed).allMatch(name -> type.findFieldByName(name) != null);
    for (FieldDescriptor field : type.getFields()) {
      String name = type.getName() + "." + field.getName();
      boolean names =
          !EXEMPT.contains(name)
              && switch (field.getJavaType()) {
                case MESSAGE -> namesNetworks(field.getMessageType(), missing);
                case STRING -> field.getName().matches(".*(network|station).*");
                default -> false;
              };
      if (names && !listed.contains(field.getName())) {
        missing.add(name);
      }
    }
    return !listed.isEmpty();
  }

  @Test
  void a_2018_clusters_network_stays_apart_from_a_former_name() {
    assertThat(names(null).localAliases(Map.of("8", "former", "9", "uni")))
        .isEqualTo(Map.of("former", "former@hub", "8", "former@hub", "9", "uni"));
  }
}
