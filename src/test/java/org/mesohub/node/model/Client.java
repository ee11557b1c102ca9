package org.mesohub.node.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.grpc.common.ServiceMethod;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.mesohub.node.HttpProbe;
import org.mesohub.node.NodeFixture;
import org.mesohub.proto.v1.PeerOutcome;
import org.mesohub.proto.v1.QueryResponse;
import org.mesohub.proto.v1.Scope;

/**
 * Sends requests to one cluster.
 *
 * @param local whether the requests forbid forwarding
 * @param exportFolder stays between questions, so that exports are incremental
 * @param warnings collects the notices of the federated overview
 */
record Client(
    String cluster,
    NodeFixture node,
    HttpProbe http,
    boolean local,
    Path exportFolder,
    List<String> warnings) {
  private static final Pattern UNQUOTED_COMMA = Pattern.compile(",(?=([^\"]*\"[^\"]*\")*[^\"]*$)");

  /** A response that declares itself incomplete. */
  static final class Incomplete extends RuntimeException {
    private static final long serialVersionUID = 1;

    Incomplete(String reason) {
      super(reason);
    }
  }

  /** The messages of a complete gRPC result. */
  <Q> List<QueryResponse> call(ServiceMethod<QueryResponse, Q> method, Q request) {
    List<QueryResponse> responses = NodeFixture.await(node.call(method, List.of(request)));
    List<PeerOutcome> failed =
        responses.stream()
            .flatMap(response -> response.getEnd().getPeersList().stream())
            .filter(peer ->
                peer.getState() != PeerOutcome.State.OK
                    && peer.getState() != PeerOutcome.State.DUPLICATE)
            .toList();
    if (!failed.isEmpty()) {
      throw new Incomplete(failed.toString());
    }
    return responses;
  }

  Scope scope() {
    return local ? Scope.SCOPE_LOCAL : Scope.SCOPE_AUTO;
  }

  /** The body of a response; empty if its status says that nothing was found. */
  String get(String url) {
    String scope = url.startsWith("/erddap") ? "&.scope=local" : "&scope=local";
    HttpProbe.Reply reply = http.get(url + (local ? scope : ""));

    String missing = reply.header("mesohub-incomplete");
    if (!missing.isEmpty()) {
      throw new Incomplete(missing);
    }
    assertThat(reply.status()).as("%s: %s", url, reply.text()).isIn(200, 204, 404);
    return reply.status() == 200 ? reply.text() : "";
  }

  /** The lines of a CSV response, by their headings without units. */
  List<Map<String, String>> table(String url) {
    List<String[]> lines = get(url).lines().map(line -> UNQUOTED_COMMA.split(line, -1)).toList();
    var table = new ArrayList<Map<String, String>>();
    for (int line = 1; line < lines.size(); line++) {
      var cells = new HashMap<String, String>();
      for (int column = 0; column < lines.get(0).length; column++) {
        cells.put(lines.get(0)[column].split("[ \\[]", 2)[0], lines.get(line)[column]);
      }
      table.add(cells);
    }
    return table;
  }

  /** The objects of one array of a JSON response. */
  List<JsonObject> objects(String url, String array) {
    String body = get(url);
    return body.isEmpty() ? List.of() : objects(new JsonObject(body), array);
  }

  static List<JsonObject> objects(JsonObject parent, String array) {
    return parent.getJsonArray(array, new JsonArray()).stream()
        .map(JsonObject.class::cast)
        .toList();
  }
}
