package org.mesohub.node.released;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.node.HttpProbe;

/**
 * Requests to the {@link FixedStore} get the responses of release 0.5.0, after the {@link
 * UpgradeSteps}.
 */
class ReleasedRequestsIT {

  @TestFactory
  Stream<DynamicTest> responses_are_the_released_ones(@TempDir Path folder) throws IOException {
    Map<Request, String> released = Responses.recorded();
    var corrections = new Corrections(Corrections.FOLDER.resolve("requests-corrected.tsv"));
    corrections.checkSubjects(released.keySet().stream().map(Request::text).toList());
    var build = new ThisBuild();
    Map<Request, String> actual =
        build.withNode(
            FixedStore.unpack(folder),
            FixedStore.NOW,
            node -> {
              var http = new HttpProbe(node.port());
              var responses = new LinkedHashMap<Request, String>();
              for (Request request : released.keySet()) {
                responses.put(request, UpgradeSteps.applyTo(request).send(build, node, http));
              }
              return responses;
            });
    return DynamicTest.stream(
        released.keySet().stream(),
        Request::text,
        request -> {
          String model = released.get(request);
          corrections.check(
              request.text(),
              Responses.asReleased(model, model),
              Responses.asReleased(actual.get(request), model));
        });
  }

  @Test
  void every_route_and_option_is_recorded() throws IOException {
    assertThat(Responses.recorded().keySet())
        .as("run deploy/record-releases.sh requests, or exempt a newer option in requests.txt")
        .containsExactlyElementsOf(RequestTable.all());
  }
}
