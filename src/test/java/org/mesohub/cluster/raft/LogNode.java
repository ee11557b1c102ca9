package org.mesohub.cluster.raft;

import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.apache.ratis.conf.Parameters;
import org.mesohub.cluster.bus.BusEndpoint;
import org.mesohub.cluster.bus.BusWatchdog;
import org.mesohub.cluster.bus.ClusteredBus;
import org.mesohub.cluster.bus.EventBusRpcType;
import org.mesohub.cluster.bus.Lifelines;
import org.mesohub.cluster.raft.RaftConfig.Voter;
import org.mesohub.node.BusCalls;
import org.mesohub.storage.placement.Member;
import org.mesohub.storage.placement.Members;
import org.mesohub.storage.placement.Membership;

/**
 * Program: one voter of three with a clustered bus. Arguments: its number from 1, the folder, then
 * six ports. While it leads it submits an entry every few milliseconds and prints {@code ack term
 * entry .}. It shuts down when its standard input closes.
 */
final class LogNode {
  private LogNode() {}

  public static void main(String[] args) throws Exception {
    int number = Integer.parseInt(args[0]);
    List<Integer> ports = Arrays.stream(args).skip(2).map(Integer::valueOf).toList();
    List<Member> members = new ArrayList<>();
    for (int i = 1; i <= 3; i++) {
      int port = ports.get(2 * i - 1);
      members.add(new Member("n" + i, i, "127.0.0.1", ports.get(2 * i - 2), port, port, "", true));
    }
    Members all = new Members("n" + number, members);
    Membership membership = new Membership(all);
    Vertx vertx =
        ClusteredBus.start(
                new VertxOptions().setEventLoopPoolSize(2),
                "uni",
                membership,
                new ClusteredBus.Bind(membership.now().self().host()),
                Optional.empty())
            .await(2, TimeUnit.MINUTES);
    BusEndpoint endpoint =
        new BusEndpoint(vertx, "uni", all.selfId(), all.others().stream().map(Member::id).toList());
    endpoint.start().await(1, TimeUnit.MINUTES);
    BusWatchdog watchdog = new BusWatchdog(endpoint, membership);
    Lifelines lifelines = new Lifelines(vertx, membership, null);
    Parameters parameters = new Parameters();
    parameters.put(BusEndpoint.class.getName(), endpoint, BusEndpoint.class);
    RaftVerticle verticle =
        new RaftVerticle(
            RaftConfig.clustered(
                all.selfId(),
                "uni",
                members.stream().map(m -> new Voter(m.id(), true)).toList(),
                Path.of(args[1]),
                new RaftConfig.Rpc(
                    EventBusRpcType.class,
                    parameters,
                    new RaftConfig.Peers(new BusCalls(endpoint, lifelines), membership))),
            new LedgerMachine(),
            LogWitness.NONE,
            () -> System.currentTimeMillis() * 1_000);
    vertx.deployVerticle(verticle).await(1, TimeUnit.MINUTES);
    RatisLog log = verticle.log();
    verticle.takePart();
    print("up " + all.selfId());
    Thread writer = new Thread(() -> write(log, all.selfId()));
    writer.setDaemon(true);
    writer.start();
    System.in.readAllBytes();
    log.admin().handOver(List.of(Set.of())).get(5, TimeUnit.SECONDS);
    lifelines.close();
    watchdog.close();
    vertx.close().await(1, TimeUnit.MINUTES);
    System.exit(0);
  }

  private static void write(RatisLog log, String id) {
    for (int i = 0; ; i++) {
      if (log.status().isLeader()) {
        String entry = id + "-" + i;
        try {
          log.submit(entry.getBytes(StandardCharsets.UTF_8)).await(1, TimeUnit.MINUTES);
          print("ack " + log.status().term() + " " + entry + " .");
        } catch (Exception refused) {
          // Tried again at once: the time until it works is what is looked for.
        }
      }
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(2));
    }
  }

  private static void print(String line) {
    System.out.print(line + "\n");
  }
}
