package org.mesohub.cli.admin;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.mesohub.cli.terminal.CliException;
import org.mesohub.proto.v1.NetworkShare;
import picocli.CommandLine.Option;

/** The options that choose what a new partner may read. */
final class ShareOptions {
  static final String ALLOW =
      "What the peer may do besides reading: forward (pass the networks on to other clusters), anonymous (show them to readers without a token), indoor (read indoor sensors), copy (keep a copy), private (have the private parts in that copy, unread).";

  @Option(
      names = "--share",
      paramLabel = "NETWORK",
      split = ",",
      description = "Networks that the peer may read. Default: none.")
  private List<String> shared = new ArrayList<>();

  @Option(
      names = "--joint",
      paramLabel = "NETWORK",
      split = ",",
      description =
          "Networks that are shared, and merged with the peer's networks of the same name.")
  private List<String> joint = new ArrayList<>();

  @Option(names = "--allow", paramLabel = "GRANT", split = ",", description = ALLOW)
  private List<String> allowed = new ArrayList<>();

  List<NetworkShare> shares() {
    if (!allowed.isEmpty() && shared.isEmpty() && joint.isEmpty()) {
      throw CliException.usage("--allow applies to shared networks: add --share or --joint");
    }
    return Stream.concat(shared.stream(), joint.stream())
        .distinct()
        .map(network -> share(network, allowed, joint.contains(network)))
        .toList();
  }

  static NetworkShare share(String network, List<String> allowed, boolean joint) {
    var share = NetworkShare.newBuilder().setNetwork(network).setJoint(joint);
    for (String grant : allowed) {
      switch (grant) {
        case "forward" -> share.setForward(true);
        case "anonymous" -> share.setAnonymous(true);
        case "copy" -> share.setCopy(true);
        case "indoor" -> share.setIndoor(true);
        case "private" -> share.setPrivateParts(true);
        default ->
            throw CliException.usage(
                "--allow '" + grant + "': expected forward, anonymous, indoor, copy or private");
      }
    }
    return share.build();
  }
}
