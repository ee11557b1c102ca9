package org.mesohub.node.widest;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.Seeds;
import org.mesohub.node.HttpProbe;
import org.mesohub.node.NodeProcess;

/**
 * No request ends a node with 256 MiB and a wide store. Every route and every method is asked for
 * all that it can return, and gets the widest and deepest inputs, eight at once. With {@code
 * -Dmesohub.thorough=true}, each route gets eight of each input.
 */
@Tag("long")
@Tag("thorough")
class WidestRequestsIT {
  private static final int AT_ONCE = 8;

  /** UNKNOWN, UNIMPLEMENTED, INTERNAL and UNAUTHENTICATED. */
  private static final Set<Integer> GRPC_FAULTS = Set.of(2, 12, 13, 16);

  private final Set<String> tried = new HashSet<>();
  private final ExecutorService clients = Executors.newFixedThreadPool(AT_ONCE);

  @AfterEach
  void stop() {
    clients.shutdownNow();
  }

  @Test
  void theNodeAnswersOrRefusesAndKeepsServing(@TempDir Path folder) throws Exception {
    // The node resolves no name, whatever a request gives it as an address.
    String hosts = "-Djdk.net.hosts.file=" + Files.createFile(folder.resolve("hosts"));
    String[] jvm = {"-Xmx256m", hosts, "-Dvertx.disableDnsResolver=true"};
    try (var node = new NodeProcess(folder.resolve("data"), "", jvm)) {
      var http = new HttpProbe(node.port());
      WideStore.fill(http);
      Map<String, List<Probe>> routes = new HttpProbes(WideStore.consoleKey(http)).all();
      Map<String, List<Probe>> methods = new MessageProbes(http).all();
      assertThat(routes).containsKeys("GET /events", "GET /pages/series", "POST /observations");
      assertThat(methods).containsKey("POST /mesohub.v1.StationService/Edit");

      for (Map<String, List<Probe>> all : List.of(routes, methods)) {
        for (var route : all.entrySet()) {
          send(node.port(), route.getKey(), route.getValue());
        }
      }

      WideStore.put(http, WideStore.table("B", "air_temperature[Cel]", 3));
      String rows = "/erddap/tabledap/network_wide.csv0?station&station=~%22A%7CB%22";
      assertThat(http.get(rows).expect(200).text()).hasLineCount(WideStore.LONG_ROWS + 3);
    }
  }

  /** The routes of an interface or a service share their parsers, so each input goes to one. */
  private List<Probe> chosen(String route, List<Probe> probes) {
    String family = route.replaceFirst("^\\w+ (/[^/]*).*", "$1");
    var chosen = new ArrayList<Probe>();
    for (Probe probe : probes) {
      int copies = Seeds.count(tried.add(family + " " + probe.label()) ? 1 : 0, AT_ONCE);
      chosen.addAll(Collections.nCopies(probe.isOrdinary() ? AT_ONCE : copies, probe));
    }
    return chosen.isEmpty() ? Collections.nCopies(AT_ONCE, probes.get(0)) : chosen;
  }

  private void send(int port, String route, List<Probe> probes) throws InterruptedException {
    List<Probe> sent = chosen(route, probes);
    List<Future<Probe.Reply>> replies =
        sent.stream().map(probe -> clients.submit(() -> probe.send(port))).toList();
    for (int i = 0; i < sent.size(); i++) {
      String name = route + ": " + sent.get(i).label();
      try {
        assertAnswered(name, sent.get(i), replies.get(i).get());
      } catch (ExecutionException e) {
        throw new AssertionError("no response to " + name, e.getCause());
      }
    }
  }

  private static void assertAnswered(String name, Probe probe, Probe.Reply reply) {
    assertThat(reply.status()).as("%s: %s", name, reply).isNotIn(401, 500);
    assertThat(reply.grpcStatus()).as("%s: %s", name, reply).isNotIn(GRPC_FAULTS);
    if (probe.isOrdinary()) {
      assertThat(reply.status())
          .as("%s is not covered; add its query to HttpProbes.ORDINARY_QUERIES: %s", name, reply)
          .isIn(200, 204, 302, 413, 429);
    }
  }
}
