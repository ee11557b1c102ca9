package org.mesohub.cli.admin;

import java.util.List;
import java.util.Locale;
import org.mesohub.api.settings.Partner;
import org.mesohub.cli.terminal.Numbers;
import org.mesohub.cli.terminal.TextTable;
import org.mesohub.proto.v1.ClusterBehind;
import org.mesohub.proto.v1.OverflowStatus;
import org.mesohub.proto.v1.PassStatus;
import org.mesohub.proto.v1.PeerStatus;
import org.mesohub.proto.v1.PeersResponse;

/**
 * Formats a node's view of its peers as human-readable text: the topology, then query statistics,
 * then warnings.
 */
final class PeerStatusText {
  /** What a peer confirmed longer ago no longer counts, milliseconds. */
  private static final long CURRENT_MS = 2_000;

  private PeerStatusText() {}

  static String of(PeersResponse peers) {
    if (peers.getPeersCount() == 0) {
      return peers.getCluster()
          + (peers.getReadersCount() == 0
              ? " has no peers: see mesohub peer add --help\n"
              : " queries no peers\n\n" + readers(peers.getReadersList()).stripTrailing() + "\n")
          + notices(peers.getNoticesList());
    }
    return peers.getCluster()
        + " ("
        + peers.getNode()
        + ")\n"
        + tree(peers.getPeersList())
        + "\n"
        + shares(peers.getPeersList())
        + readers(peers.getReadersList())
        + counts(peers.getPeersList())
        + replication(peers.getPeersList())
        + overflow(peers.getPeersList())
        + notices(peers.getNoticesList());
  }

  private static String tree(List<PeerStatus> peers) {
    var table = new TextTable(false);
    for (int i = 0; i < peers.size(); i++) {
      PeerStatus peer = peers.get(i);
      boolean last = i == peers.size() - 1;
      table.row(
          (last ? "└" : "├") + arrow(peer) + " " + peer.getCluster(),
          where(peer),
          state(peer),
          peer.getTrouble().isEmpty()
              ? holdings(peer.getNetworks(), peer.getFirstDay(), peer.getLastDay())
              : peer.getTrouble());
      for (int j = 0; j < peer.getBehindCount(); j++) {
        ClusterBehind other = peer.getBehind(j);
        boolean end = j == peer.getBehindCount() - 1;
        table.row(
            (last ? " " : "│") + "   " + (end ? "└─ " : "├─ ") + other.getCluster(),
            "behind " + peer.getCluster() + (other.getHops() > 1 ? ", " + hops(other) : ""),
            age(other.getConfirmedMs(), other.getQuiet()),
            holdings(other.getNetworks(), other.getFirstDay(), other.getLastDay()));
      }
    }
    return table.render();
  }

  /** An arrow in the direction in which a reverse tunnel is dialled; a line without a tunnel. */
  private static String arrow(PeerStatus peer) {
    return switch (peer.getDial()) {
      case "in" -> "◄──";
      case "out" -> "──►";
      default -> "───";
    };
  }

  private static String hops(ClusterBehind other) {
    return Numbers.grouped(other.getHops()) + " hops";
  }

  private static String where(PeerStatus peer) {
    String links = Numbers.count(peer.getLinks(), "link");
    String at =
        peer.getEndpoint().isEmpty()
            ? String.join(", ", peer.getEndpointsList())
            : peer.getEndpoint();
    return switch (peer.getDial()) {
      case "in" -> "dials in, " + links;
      case "out" -> at + ", dialled, " + links;
      case "contract" -> at + ", 2018 contract";
      default -> at;
    };
  }

  private static String state(PeerStatus peer) {
    if (peer.getPaused()) {
      return "paused: it did not respond";
    }
    return peer.getDial().equals("contract")
        ? peer.getLastContactMs() < 0 ? "never reached" : "reached"
        : age(peer.getConfirmedMs(), peer.getQuiet());
  }

  /** The age of a digest, and whether it is fresh enough to rule its cluster out. */
  private static String age(long millis, boolean quiet) {
    if (millis < 0) {
      return "never reached";
    }
    return millis <= CURRENT_MS
        ? "current, " + millis + " ms"
        : (quiet ? "quiet, " : "out of date, ") + Numbers.duration(millis / 1_000);
  }

  private static String holdings(int networks, String firstDay, String lastDay) {
    return firstDay.isEmpty()
        ? "no rows"
        : Numbers.count(networks, "network") + ", " + firstDay + " to " + lastDay;
  }

  /** What each peer can read here and this cluster there; empty if the node reports nothing. */
  private static String shares(List<PeerStatus> peers) {
    var out = new StringBuilder();
    for (PeerStatus peer : peers) {
      if (peer.getPartner() || peer.getSharedCount() + peer.getReceivedCount() > 0) {
        out.append(
            "%s (%s)\n  can read here: %s\n  shares with us: %s\n"
                .formatted(
                    peer.getCluster(),
                    kind(peer),
                    Partner.describe(peer.getSharedList()),
                    peer.getReceivedCount() == 0 && (peer.getNetworks() > 0 || !peer.getCurrent())
                        ? "not announced"
                        : Partner.describe(peer.getReceivedList())));
      }
    }
    return out.isEmpty() ? "" : out + "\n";
  }

  private static String kind(PeerStatus peer) {
    return peer.getPartner() ? "partner" : "not a partner: it also reads new networks";
  }

  /** What the clusters can read that this one does not query; empty if there are none. */
  private static String readers(List<PeerStatus> readers) {
    var out = new StringBuilder();
    for (PeerStatus reader : readers) {
      out.append(
          "%s (%s)\n  can read here: %s\n  not queried from here\n"
              .formatted(
                  reader.getCluster(), kind(reader), Partner.describe(reader.getSharedList())));
    }
    return out.isEmpty() ? "" : out + "\n";
  }

  private static String counts(List<PeerStatus> peers) {
    var table = new TextTable(true);
    table.row("peer", "queries", "skipped", "false positives", "failed", "rows", "filter");
    for (PeerStatus peer : peers) {
      table.row(
          peer.getCluster(),
          Numbers.grouped(peer.getAsked()),
          Numbers.grouped(peer.getAvoided()),
          Numbers.grouped(peer.getInVain()),
          Numbers.grouped(peer.getFailed()),
          Numbers.grouped(peer.getRows()),
          peer.getGeneration() == 0
              ? ""
              : String.format(
                  Locale.ROOT,
                  "%s, %.1f %% full",
                  Numbers.bytes(peer.getFilterBytes()),
                  100 * peer.getFill()));
    }
    return table.render();
  }

  /** The table of push and pull progress; empty if neither is configured. */
  private static String replication(List<PeerStatus> peers) {
    var table = new TextTable(true);
    table.row("replication", "up to commit", "behind", "rows", "new or changed", "");
    for (PeerStatus peer : peers) {
      if (peer.hasPush()) {
        row(table, "to " + peer.getCluster(), peer.getPush());
      }
      if (peer.hasPull()) {
        row(table, "from " + peer.getCluster(), peer.getPull());
      }
    }
    boolean any = peers.stream().anyMatch(peer -> peer.hasPush() || peer.hasPull());
    return any ? "\n" + table.render() : "";
  }

  /** The table of puts that peers stored while this cluster was full; empty without overflow. */
  static String overflow(List<PeerStatus> peers) {
    var table = new TextTable(true);
    table.row("overflow", "puts", "rows", "days", "networks", "");
    for (PeerStatus peer : peers) {
      if (peer.hasOverflow()) {
        OverflowStatus overflow = peer.getOverflow();
        table.row(
            "to " + peer.getCluster() + (overflow.getOn() ? "" : " (now off)"),
            Numbers.grouped(overflow.getPuts()),
            Numbers.grouped(overflow.getRows()),
            Numbers.grouped(overflow.getDays()),
            Numbers.grouped(overflow.getNetworks()),
            overflow.getTrouble());
      }
    }
    return peers.stream().anyMatch(PeerStatus::hasOverflow) ? "\n" + table.render() : "";
  }

  private static void row(TextTable table, String direction, PassStatus status) {
    table.row(
        direction,
        Numbers.grouped(status.getCommit()),
        Numbers.grouped(status.getBehind()),
        Numbers.grouped(status.getRows()),
        Numbers.grouped(status.getNews()),
        status.getTrouble());
  }

  private static String notices(List<String> notices) {
    var out = new StringBuilder();
    notices.forEach(notice -> out.append("\n! ").append(notice));
    return out.isEmpty() ? "" : out.append('\n').toString();
  }
}
