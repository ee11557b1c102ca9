package org.mesohub.cli.option;

import org.mesohub.cli.Console;
import org.mesohub.cli.client.CallException;
import org.mesohub.cli.client.NodeClient;
import org.mesohub.cli.terminal.CliException;
import org.mesohub.cli.terminal.ExitCode;
import org.mesohub.proto.v1.FindCommitRequest;
import org.mesohub.proto.v1.FindCommitResponse;
import org.mesohub.proto.v1.ObservationServiceGrpcClient;
import org.mesohub.storage.scan.InvalidQueryException;
import org.mesohub.weather.statistics.AsOfText;
import picocli.CommandLine.Option;

/** The option {@code --as-of}. The node resolves a time. */
public final class AsOfOption {
  /** No node accepts it, so a time that was not resolved never reads the latest commit. */
  private static final long UNRESOLVED = -1;

  @Option(
      names = "--as-of",
      paramLabel = "WHEN",
      description =
          "Read what this cluster had at a commit, or at a time such as 2025-07-01 (UTC, unless"
              + " --zone names one zone).")
  String text = "";

  private long found = UNRESOLVED;

  /** As it was typed; empty for the latest commit. */
  public String text() {
    if (text.matches("-[0-9]+")) {
      throw CliException.usage(
          "--as-of: expected a positive number or a time; 'mesohub commits' lists the commits");
    }
    return text.matches("0+") ? "" : text;
  }

  /** 0 for the latest commit. For a time it is negative until {@link #resolve} has run. */
  public long commit() {
    return text().isEmpty() ? 0 : AsOfText.commit(text).orElse(found);
  }

  /**
   * As {@link #commit}, but connects to resolve a time, once.
   *
   * @param zone the text of {@code --zone}
   */
  public long resolve(Console console, ConnectionOptions connection, String zone, boolean quiet) {
    if (commit() == UNRESOLVED) {
      try {
        AsOfText.parse(text, zone, SelectionOptions.nowMicros());
      } catch (InvalidQueryException e) {
        throw CliException.usage("--" + e.getMessage());
      }
      var request = FindCommitRequest.newBuilder().setAsOf(text).setZone(zone).build();
      try (NodeClient client = connection.connect(console)) {
        FindCommitResponse response = client.call(ObservationServiceGrpcClient.FindCommit, request);
        new NoticeLines(console, quiet).received(response.getTypedNoticesList());
        found = response.getCommit();
      } catch (CallException e) {
        throw e.status().equals("UNIMPLEMENTED") ? unsupported("a time") : e;
      }
    }
    return commit();
  }

  /** Refuses the response of a node of release 0.5.0, which ignores the option of a product. */
  public void requireApplied(boolean isConfirmed, String product) {
    if (!isConfirmed && !text().isEmpty()) {
      throw unsupported(product);
    }
  }

  private static CliException unsupported(String what) {
    return new CliException(
        ExitCode.REFUSED,
        "--as-of: the node runs a release that does not support it with %s; upgrade every member"
            .formatted(what));
  }
}
