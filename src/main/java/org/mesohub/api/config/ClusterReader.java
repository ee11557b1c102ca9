package org.mesohub.api.config;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.mesohub.storage.placement.Member;
import org.mesohub.storage.placement.Members;
import org.mesohub.support.tls.PeerTls;

/**
 * The sections {@code cluster} and {@code tls}: who the other nodes are, and how they meet.
 *
 * @param folder what paths are relative to
 * @param tokens whether callers must prove who they are
 */
record ClusterReader(Path folder, String nodeId, int nodeNumber, boolean tokens) {
  private static final ValueSyntax<String> HOST =
      new ValueSyntax<>(
          "a host name or an address that the other nodes can reach", ClusterReader::host);
  private static final ValueSyntax<String> BIND =
      new ValueSyntax<>(
          "an address of this machine without a port, or 0.0.0.0", ClusterReader::host);
  private static final ValueSyntax<Integer> PORT = ValueSyntax.integer(1, 65_535);
  private static final ValueSyntax<HostPort> HOST_PORT =
      new ValueSyntax<>("host:port, such as node1.example.org:8080", HostPort::parse);
  private static final ValueSyntax<Duration> DEAD_AFTER =
      ValueSyntax.duration(Duration.ofSeconds(1), Duration.ofDays(7));
  private static final ValueSyntax<Long> REPAIR_RATE = ValueSyntax.size(1L << 20, 16L << 30);

  private static Optional<String> host(String text) {
    return HostPort.parse(new HostPort(text, 1).toString()).map(HostPort::host);
  }

  NodeConfig.Cluster read(Section cluster, Section tls, int numberMax) {
    String id = cluster.optional("id", ValueSyntax.ID);
    Members members = members(cluster, id, numberMax);
    int replication =
        cluster.value(
            "replication", NodeConfig.Cluster.REPLICATION, ValueSyntax.integer(1, Members.MAX));
    Duration deadAfter = cluster.value("deadAfter", NodeConfig.Cluster.DEAD_AFTER, DEAD_AFTER);
    boolean followerReads = cluster.value("followerReads", false, ValueSyntax.BOOL);
    long repairRate =
        cluster.value("repairRate", NodeConfig.Cluster.REPAIR_BYTES_PER_SECOND, REPAIR_RATE);
    PeerTls peerTls = tls(tls, members);
    String bind = cluster.optional("bind", BIND);
    if (bind != null
        && members != null
        && !tls.has("certificate")
        && !new HostPort(bind, 0).isLoopback()) {
      cluster.problem("bind", bind + " without tls.certificate; expected a loopback address");
    }
    cluster.end();
    tls.end();
    return new NodeConfig.Cluster(
        id, members, replication, deadAfter, peerTls, bind, followerReads, repairRate);
  }

  /** Null when there are none, or something is wrong, which is reported. */
  @Nullable Members members(Section cluster, @Nullable String id, int numberMax) {
    List<Member> all = new ArrayList<>();
    for (Section item : cluster.sections("members")) {
      Member member = member(item, numberMax);
      if (member != null) {
        all.add(member);
      }
    }
    return all.isEmpty() ? null : checked(cluster, all, id);
  }

  private static @Nullable Member member(Section item, int numberMax) {
    String id = item.required("id", ValueSyntax.ID);
    Integer number = item.required("number", ValueSyntax.integer(0, numberMax));
    String host = item.required("host", HOST);
    Integer discovery = item.required("discoveryPort", PORT);
    Integer bus = item.required("busPort", PORT);
    Integer internal = item.required("internalPort", PORT);
    HostPort address = item.required("public", HOST_PORT);
    boolean contact = item.value("contact", true, ValueSyntax.BOOL);
    item.end();
    if (id == null
        || number == null
        || host == null
        || discovery == null
        || bus == null
        || internal == null
        || address == null) {
      return null;
    }
    return new Member(id, number, host, discovery, bus, internal, address.toString(), contact);
  }

  /** Null when something is wrong, which is reported. */
  private @Nullable Members checked(Section cluster, List<Member> all, @Nullable String id) {
    int earlierProblems = cluster.problemCount();
    if (id == null) {
      cluster.problem("id", "absent; a cluster of several nodes needs a name, the same on all");
    }
    if (all.size() > Members.MAX) {
      cluster.problem("members", all.size() + " nodes; expected at most " + Members.MAX);
    }
    Map<Object, String> taken = new HashMap<>();
    for (Member member : all) {
      List<Object> names =
          List.of(
              "id " + member.id(),
              "number " + member.number(),
              "address " + member.host() + ":" + member.discoveryPort(),
              "address " + member.host() + ":" + member.busPort(),
              "address " + member.host() + ":" + member.internalPort(),
              "address " + member.publicAddress());
      for (Object name : names) {
        String other = taken.putIfAbsent(name, member.id());
        if (other != null) {
          cluster.problem(
              "members",
              name
                  + " is used by both "
                  + other
                  + " and "
                  + member.id()
                  + "; expected distinct values");
        }
      }
    }
    Optional<Member> self = all.stream().filter(m -> m.id().equals(nodeId)).findFirst();
    if (self.isEmpty()) {
      cluster.problem(
          "members",
          "node.id '" + nodeId + "' is not listed; expected this node among the members");
    } else if (self.get().number() != nodeNumber) {
      cluster.problem(
          "members",
          "number "
              + self.get().number()
              + " of "
              + nodeId
              + " is not node.number, "
              + nodeNumber
              + "; expected the same");
    }
    if (all.stream().noneMatch(Member::contact)) {
      cluster.problem("members", "no node has contact: true; expected one that clients can reach");
    }
    return cluster.problemCount() == earlierProblems ? new Members(nodeId, all) : null;
  }

  private @Nullable PeerTls tls(Section tls, @Nullable Members members) {
    Path certificate = tls.pemFile("certificate", folder);
    Path key = tls.pemFile("key", folder);
    Path authority = tls.pemFile("authority", folder);
    boolean plaintext = tls.value("plaintext", false, ValueSyntax.BOOL);
    boolean any = tls.has("certificate") || tls.has("key") || tls.has("authority");
    if (any && plaintext) {
      tls.problem("plaintext", "true, but there are certificates; expected one of the two");
    }
    if (any) {
      for (String part : List.of("certificate", "key", "authority")) {
        tls.require(part, "certificate, key and authority together");
      }
      if (certificate == null || key == null || authority == null) {
        return null;
      }
      var identity = new PeerTls(certificate, key, authority);
      try {
        identity.check();
      } catch (IllegalStateException e) {
        tls.problem("key", String.valueOf(e.getMessage()));
      }
      return identity;
    }
    if (members != null) {
      checkPlaintext(tls, members, plaintext);
    }
    return null;
  }

  /** Whoever reaches the internal port of a node without certificates may do everything there. */
  private void checkPlaintext(Section tls, Members members, boolean plaintext) {
    if (!plaintext) {
      tls.problem(
          "certificate",
          "absent; expected certificate, key and authority, for TLS between members (mesohub cert"
              + " creates them), or plaintext: true where all hosts are loopback addresses and"
              + " there are no security.tokens");
    } else if (!members.all().stream().allMatch(Member::isLoopback)) {
      tls.problem(
          "plaintext",
          "true, but not every member's host is a loopback address; expected certificate, key and"
              + " authority (mesohub cert creates them)");
    } else if (tokens) {
      tls.problem(
          "plaintext",
          "true, but there are security.tokens, and any local process could bypass them through"
              + " the internal port; expected certificate, key and authority (mesohub cert"
              + " creates them)");
    }
  }
}
