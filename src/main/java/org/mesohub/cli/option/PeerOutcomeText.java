package org.mesohub.cli.option;

import java.util.ArrayList;
import java.util.List;
import org.mesohub.cli.Console;
import org.mesohub.cli.terminal.ExitCode;
import org.mesohub.cli.terminal.Numbers;
import org.mesohub.proto.v1.PeerOutcome;

/** Formats the outcomes of the queried peer clusters as human-readable text. */
public final class PeerOutcomeText {
  private PeerOutcomeText() {}

  /** Whether rows may be missing. */
  public static boolean isIncomplete(List<PeerOutcome> peers) {
    return peers.stream().anyMatch(PeerOutcomeText::isIncomplete);
  }

  private static boolean isIncomplete(PeerOutcome peer) {
    return peer.getState() != PeerOutcome.State.OK
        && peer.getState() != PeerOutcome.State.DUPLICATE;
  }

  /** A line for each cluster that does not answer the same question on another way. */
  static List<String> lines(List<PeerOutcome> peers) {
    var lines = new ArrayList<String>();
    for (PeerOutcome peer : peers) {
      if (peer.getState() == PeerOutcome.State.OK) {
        lines.add(peer.getCluster() + ": " + rows(peer));
      } else if (isIncomplete(peer)) {
        lines.add(
            "INCOMPLETE: "
                + peer.getCluster()
                + " "
                + peer.getState().name().toLowerCase(java.util.Locale.ROOT)
                + (peer.getRows() == 0 ? "" : ", " + rows(peer))
                + (peer.getText().isEmpty() ? "" : ": " + peer.getText()));
      }
    }
    return lines;
  }

  private static String rows(PeerOutcome peer) {
    return Numbers.count(peer.getRows(), "row");
  }

  /** Tells what is to be told, and gives the exit code. */
  public static int tell(Console console, List<PeerOutcome> peers, boolean quiet) {
    boolean incomplete = isIncomplete(peers);
    if (incomplete || !quiet) {
      lines(peers).forEach(console::message);
    }
    peers.stream()
        .filter(peer -> peer.getState() == PeerOutcome.State.OK && !peer.getText().isEmpty())
        .map(PeerOutcome::getText)
        .distinct()
        .forEach(console::message);
    return incomplete ? ExitCode.PARTIAL : ExitCode.OK;
  }
}
