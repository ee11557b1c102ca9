package org.mesohub.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.mesohub.FreePorts;
import org.mesohub.api.config.ConfigException;
import org.mesohub.api.config.ConfigFile;
import org.mesohub.node.host.SystemClock;
import org.mesohub.proto.v1.DaysRequest;
import org.mesohub.proto.v1.FederationServiceGrpcClient;
import org.mesohub.proto.v1.ObservationServiceGrpcClient;
import org.mesohub.proto.v1.PeerStatus;
import org.mesohub.proto.v1.PeersRequest;

/** Clusters of one node each in this process, configured by YAML. */
public final class Federation implements AutoCloseable {
  private final Path folder;
  private final LongSupplier clockMicros;
  private final Map<String, Integer> ports = new LinkedHashMap<>();
  private final Map<String, NodeFixture> nodes = new ConcurrentHashMap<>();

  public Federation(Path folder, List<String> names) throws IOException {
    this(folder, names, SystemClock::micros);
  }

  public Federation(Path folder, List<String> names, LongSupplier clockMicros) throws IOException {
    this.clockMicros = clockMicros;
    this.folder = folder;
    List<Integer> free = FreePorts.some(names.size());
    names.forEach(name -> ports.put(name, free.get(ports.size())));
  }

  /** An entry of {@code peers}, with more keys. */
  public String peer(String name, String... keys) {
    return "{cluster: %s, endpoints: [\"127.0.0.1:%d\"]%s}"
        .formatted(
            name,
            ports.get(name),
            Stream.of(keys).map(key -> ", " + key).collect(Collectors.joining()));
  }

  /** Starts a cluster, or restarts it with another configuration. */
  public NodeFixture start(String name, String yaml, String... peers) throws ConfigException {
    stop(name);
    String text =
        "cluster: {id: %s}%ndata: %s%nlisten: 127.0.0.1:%d%npeers: %s%n%s"
            .formatted(name, folder.resolve(name), ports.get(name), List.of(peers), yaml);
    nodes.put(name, new NodeFixture(ConfigFile.parse(name, text, folder), clockMicros));
    return at(name);
  }

  public void stop(String name) {
    NodeFixture node = nodes.remove(name);
    if (node != null) {
      node.close();
    }
  }

  public NodeFixture at(String name) {
    return nodes.get(name);
  }

  public List<PeerStatus> peers(String name) {
    return NodeFixture.await(
            at(name)
                .call(
                    FederationServiceGrpcClient.Peers, List.of(PeersRequest.getDefaultInstance())))
        .get(0)
        .getPeersList();
  }

  /** Waits until the digests of all running clusters are current and no push or pull is behind. */
  public void settle() throws InterruptedException {
    NodeFixture.eventually(
        "clusters settle",
        () -> {
          Map<String, Long> commits = commits();
          for (String name : nodes.keySet()) {
            // A list confirms the digests, also those behind hubs.
            NodeFixture.await(
                at(name)
                    .call(
                        ObservationServiceGrpcClient.Days,
                        List.of(DaysRequest.getDefaultInstance())));
            assertThat(peers(name))
                .filteredOn(peer -> nodes.containsKey(peer.getCluster()))
                .allMatch(peer ->
                    peer.getCurrent()
                        && !peer.getPaused()
                        && peer.getVersion() == commits.get(peer.getCluster())
                        && peer.getPush().getBehind() + peer.getPull().getBehind() == 0);
          }
          return assertThat(commits()).isEqualTo(commits);
        });
  }

  private Map<String, Long> commits() {
    return nodes.keySet().stream()
        .collect(Collectors.toMap(name -> name, name -> at(name).status().getCommit()));
  }

  /** Closes all clusters without the {@link LeakCheck}. */
  public void abandon() {
    nodes.values().forEach(NodeFixture::abandon);
  }

  @Override
  public void close() {
    NodeFixture.closeAll(nodes.values());
  }
}
