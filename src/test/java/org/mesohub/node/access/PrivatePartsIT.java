package org.mesohub.node.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mesohub.node.NodeFixture.eventually;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.node.Federation;
import org.mesohub.node.access.OutsideRequests.Request;
import org.mesohub.node.access.OutsideRequests.Response;

/**
 * Asks every route and RPC in every role outside the organisation, and finds no marker of {@link
 * PrivateParts} in the responses. The administrator asks first, so that the caches hold the
 * markers.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class PrivatePartsIT {
  private static final String CONFIG =
      """
      objects: {keepSources: true}
      security:
        rateLimit: {burst: 10000}
        tokens:
          - {principal: ops, token: ops-token, rights: [read, put, delete, curate, admin, peer]}
          - {principal: farmer, token: farmer-token, rights: [read, put, delete, curate], networks: [own]}
      """;

  /** A station of the public network that is not in the group of a token, and its value. */
  private static final Pattern NOT_IN_GROUP =
      Pattern.compile("(?i)zqnext|(?<![0-9a-f.])12\\.?9173");

  @TempDir static Path folder;
  private static Federation nodes;
  private static Client lab;
  private static Client hub;
  private static Map<String, String> words;

  @BeforeAll
  static void start() throws Exception {
    nodes = new Federation(folder, List.of("lab", "hub"));
    lab = new Client(nodes.start("lab", CONFIG).port(), "ops-token");
    hub = new Client(nodes.start("hub", CONFIG).port(), "ops-token");
    String token =
        lab.ok("token create " + PrivateParts.AUTHOR + " --rights=read,put,delete,curate,admin");
    PrivateParts.putRow(lab, "own", "SHED", "1");
    PrivateParts.putRow(lab, "home", "ZQNEXT", "12.9173");
    words = PrivateParts.plant(new Client(lab.port(), token.strip()));
    lab.ok("station set home/" + PrivateParts.LAST_STATION + " --attribute=zqgate=zqcode");
    lab.ok("access publish home");
    hub.ok("peer join " + lab.ok("peer invite hub --share=home --allow=anonymous").strip());
    for (String station : List.of("FIRST", PrivateParts.LAST_STATION)) {
      PrivateParts.putRow(hub, "town", station, "1");
    }
    hub.ok("access publish town");
    eventually("the share", () -> hub.ok("access publish home@lab"));
  }

  @AfterAll
  static void stop() {
    nodes.close();
  }

  private static OutsideRequests sender(Client at, String caller, String token) {
    var all = new HashMap<>(words);
    all.put("caller", caller);
    all.put("net", at.equals(hub) ? "home@lab" : "home");
    return new OutsideRequests(at.port(), token, all);
  }

  private static void assertNoMarker(OutsideRequests role, Pattern... further) throws Exception {
    var failures = new ArrayList<String>();
    var unlisted = new HashSet<>(OutsideRequests.METHODS.keySet());
    boolean readsPublicValue = false;
    for (Request request : OutsideRequests.listed()) {
      unlisted.remove(request.path());
      Response response = role.send(request);
      readsPublicValue |= PrivateParts.PUBLIC_VALUE.matcher(response.text()).find();
      Set<String> leaked = PrivateParts.in(response.text(), request.line());
      Stream.of(further)
          .filter(marker -> marker.matcher(response.text()).find())
          .forEach(marker -> leaked.add(marker.pattern()));
      if (response.status() == OutsideRequests.HUNG) {
        failures.add(request.line() + " does not end\n");
      } else if (!leaked.isEmpty()) {
        failures.add(request.line() + " reveals " + leaked + "\n");
      }
    }
    for (String method : unlisted) {
      Response response = role.send(Request.of(method + " {}"));
      if (!response.deniesCaller() || !PrivateParts.in(response.text(), "").isEmpty()) {
        failures.add(method + " needs a line in outside-requests.txt: " + response + "\n");
      }
    }
    assertThat(failures).isEmpty();
    assertThat(readsPublicValue).as("the role reads the network").isTrue();
  }

  @Test
  @Order(0)
  void every_route_has_a_request() throws Exception {
    List<String> paths =
        OutsideRequests.listed().stream()
            .map(request -> request.path().split("\\?", 2)[0])
            .toList();
    assertThat(OutsideRequests.routes())
        .contains("/pages/series", "/erddap/.*")
        .filteredOn(route -> paths.stream().noneMatch(path -> path.matches(route)))
        .as("the routes without a line in outside-requests.txt")
        .isEmpty();
  }

  @Test
  @Order(1)
  void an_administrator_gets_every_marker() throws Exception {
    OutsideRequests admin = sender(lab, "ops", "ops-token");
    var found = new HashSet<String>();
    var failures = new ArrayList<String>();
    for (Request request : OutsideRequests.listed()) {
      Response response = admin.send(request);
      found.addAll(PrivateParts.in(response.text(), request.line()));
      if (request.isValid() ? !response.succeeded() : response.status() == OutsideRequests.HUNG) {
        failures.add(request.line() + ": " + response + "\n");
      }
    }
    assertThat(failures).isEmpty();
    assertThat(found).containsExactlyInAnyOrderElementsOf(PrivateParts.all());
  }

  /** Shows that the search for private values can read the compressed results of questions. */
  @Test
  @Order(1)
  void each_function_of_a_table_gives_an_administrator_a_withheld_number() throws Exception {
    OutsideRequests admin = sender(lab, "ops", "ops-token");
    for (String function : List.of("\"best\"", "\"sums\"", "\"distinct\"")) {
      var found = new HashSet<String>();
      for (Request request : OutsideRequests.listed()) {
        if (request.path().endsWith("/Ask") && request.body().contains(function)) {
          found.addAll(PrivateParts.in(admin.send(request).text(), request.line()));
        }
      }
      assertThat(found).as(function).contains("a withheld number");
    }
  }

  @Test
  @Order(2)
  void a_visitor_of_a_published_network_gets_none() throws Exception {
    assertNoMarker(sender(lab, "visitor", ""));
  }

  @Test
  @Order(2)
  void a_limited_token_gets_none_of_a_public_network() throws Exception {
    assertNoMarker(sender(lab, "farmer", "farmer-token"));
  }

  @Test
  @Order(2)
  void a_token_of_a_group_gets_none_and_no_other_station() throws Exception {
    assertThat(lab.ok("get --network=home")).containsPattern(NOT_IN_GROUP);
    String token = lab.ok("token create grower --rights=read --group=zqgate=zqcode --expires=1d");
    assertNoMarker(sender(lab, "grower", token.strip()), NOT_IN_GROUP);
  }

  @Test
  @Order(2)
  void a_partner_gets_none() throws Exception {
    lab.ok("peer separate far --share=home --in-advance");
    assertNoMarker(sender(lab, "far", lab.ok("token create far --rights=peer").strip()));
  }

  @Test
  @Order(2)
  void the_readers_of_a_partner_get_none() throws Exception {
    assertNoMarker(
        sender(hub, "reader", hub.ok("token create reader --rights=read,curate").strip()));
    assertNoMarker(sender(hub, "visitor", ""));
  }

  @Test
  @Order(3)
  void an_anonymous_reader_of_an_open_node_gets_none() throws Exception {
    lab.post("/mesohub.v1.SettingsService/Publish", "{\"network\": \"home\", \"stop\": true}")
        .expect(200);
    nodes.start("lab", CONFIG + "  anonymous: [read]\nfederation: {policies: {zqvault: private}}");
    assertNoMarker(sender(lab, "visitor", ""));
  }
}
