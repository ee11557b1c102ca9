package org.mesohub.node.released;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Optional;
import org.mesohub.node.HttpProbe;
import org.mesohub.node.RecoveryRig;

/** Records what a released jar does. deploy/record-releases.sh runs it. */
final class Recorder {
  private Recorder() {}

  /** Takes {@code files} or {@code requests}, and a version. */
  public static void main(String[] args) throws IOException {
    Path folder = Files.createTempDirectory("released");
    try (var release = new ReleasedJar(args[1], folder)) {
      switch (args[0]) {
        case "files" -> recordFiles(release, args[1], folder);
        case "requests" -> recordRequests(release, folder);
        default -> throw new IllegalArgumentException(args[0] + " is neither files nor requests");
      }
    } finally {
      RecoveryRig.remove(folder);
    }
  }

  private static void recordFiles(Release release, String version, Path folder) throws IOException {
    var readings = new LinkedHashMap<Input, Optional<Reading>>();
    for (Input input : Input.all()) {
      Optional<Reading> plain = input.readByNewStore(release, folder);
      readings.put(input, plain);
      Optional<Reading> accepted = input.accepting().readByNewStore(release, folder);
      if (accepted.isPresent()
          && !accepted.map(Reading::content).equals(plain.map(Reading::content))) {
        readings.put(input.accepting(), accepted);
      }
    }
    Reading.write(version, readings);
  }

  private static void recordRequests(Release release, Path folder) throws IOException {
    FixedStore.writeIfAbsent(release, folder);
    var responses = new LinkedHashMap<Request, String>();
    release.withNode(
        FixedStore.unpack(folder),
        FixedStore.NOW,
        node -> {
          var http = new HttpProbe(node.port());
          for (Request request : RequestTable.all()) {
            responses.put(request, request.send(release, node, http));
          }
          return responses;
        });
    Responses.write(responses);
  }
}
