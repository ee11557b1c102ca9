package org.mesohub.cli.demo;

import io.vertx.core.json.JsonObject;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.ToIntBiFunction;
import java.util.stream.Stream;
import org.mesohub.Resources;
import org.mesohub.cli.Console;
import org.mesohub.cli.terminal.ExitCode;
import picocli.CommandLine.Command;

/** The {@code demo} command: runs a hub of three nodes and two partners until it is stopped. */
@Command(
    name = "demo",
    description =
        "Run a cluster of three nodes and two partners on loopback, with sample data. Needs 3 GB of memory; Ctrl-C stops and deletes everything.")
public final class DemoCommand implements Callable<Integer> {
  /** The networks of hub, lab and farm, which divide the sample's stations. */
  private static final List<String> NETWORKS = List.of("uni", "valley", "agro");

  private static final int POLL_MS = 500;

  private final Console console;
  private final ToIntBiFunction<String[], Console> cli;
  private final List<DemoNode> hub = new ArrayList<>();
  private final List<DemoNode> partners = new ArrayList<>();

  /**
   * @param cli runs a command line, and returns its exit code
   */
  public DemoCommand(Console console, ToIntBiFunction<String[], Console> cli) {
    this.cli = cli;
    this.console = console;
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    var sandbox = new Sandbox();
    try {
      String memcached = startMemcached(sandbox);
      startNodes(sandbox, memcached);
      connectPartners();
      recordLeader(sandbox.folder);
      console.print(tour(sandbox.folder, memcached));
      supervise(sandbox);
    } catch (IOException | RuntimeException e) {
      // Stopping the nodes fails whichever step is in progress.
      if (!sandbox.isClosed()) {
        throw e;
      }
    } finally {
      sandbox.close();
    }
    return ExitCode.STILL_RUNNING; // the signal sets the exit code
  }

  /** Returns the address of memcached; empty if it is not installed. */
  private String startMemcached(Sandbox sandbox) throws IOException {
    Optional<String> program = onPath("memcached");
    if (program.isEmpty()) {
      return "";
    }
    String address = sandbox.newAddress();
    sandbox.start("memcached", List.of(program.get(), "-l", address, "-U", "0", "-u", "nobody"));
    return address;
  }

  private void startNodes(Sandbox sandbox, String memcached)
      throws IOException, InterruptedException {
    console.message("starting hub, lab and farm in " + sandbox.folder);
    var first = new DemoNode(sandbox, cli, "node1", memcached);
    hub.add(first);
    partners.add(new DemoNode(sandbox, cli, "lab", ""));
    partners.add(new DemoNode(sandbox, cli, "farm", ""));
    for (int part = 0; part < NETWORKS.size(); part++) {
      DemoNode owner = part == 0 ? first : partners.get(part - 1);
      owner.await("start", status -> true);
      owner.run("cluster name", part == 0 ? "hub" : owner.name);

      load(sandbox.folder, part, owner);
    }
    console.message("growing hub to three nodes: node invite, serve --join");
    for (String name : List.of("node2", "node3")) {
      hub.add(new DemoNode(sandbox, cli, name, memcached, "--join", first.run("node invite")));
    }
    for (DemoNode member : hub.subList(1, 3)) {
      member.await("join", status -> true);
    }
  }

  /** Only an inviter's address is known to the other side, so lab is as if behind NAT. */
  private void connectPartners() throws IOException, InterruptedException {
    console.message("connecting the partners: peer invite, peer join");
    partners.get(0).joinPeer("valley", hub.get(0).run("peer invite lab --share uni"));
    hub.get(0).joinPeer("uni", partners.get(1).run("peer invite hub --share agro"));
    for (DemoNode member : hub) {
      member.await("reach its partners", status -> currentPeers(status) == partners.size());
      member.await("replicate", status -> status.getInteger("tolerated") == 1);
    }
  }

  private static long currentPeers(JsonObject status) {
    Stream<JsonObject> peers = status.getJsonArray("peers").stream().map(JsonObject.class::cast);
    return peers.filter(peer -> peer.getBoolean("current")).count();
  }

  /** Puts a third of the sample's stations. The hub has days that its partners lack. */
  private static void load(Path folder, int part, DemoNode owner) throws IOException {
    Path sample = folder.resolve("sample");
    owner.run("generate --mesonet --interval 60 --days " + (part == 0 ? 30 : 7), "-o=" + sample);
    for (Path file : List.of(sample.resolve("stations.csv"), sample.resolve("weather-60min.csv"))) {
      List<String> lines = Files.readAllLines(file);
      lines.removeIf(line -> line.startsWith("demo,") && partOf(line) != part);
      lines.replaceAll(line -> line.replaceFirst("^demo", NETWORKS.get(part)));
      Files.write(file, lines);
    }
    owner.run("put", sample.toString());
  }

  private static int partOf(String line) {
    return Math.floorMod(line.split(",", 3)[1].hashCode(), NETWORKS.size());
  }

  private String tour(Path folder, String memcached) {
    LocalDate today = LocalDate.now(ZoneOffset.UTC);
    String jar = quoted(DemoNode.JAVA) + " -jar " + quoted(DemoNode.JAR);
    return Resources.text(DemoCommand.class, "tour.txt")
        .replace("{follower}", hub.get(isLeader(hub.get(2)) ? 1 : 2).address)
        .replace("{hub}", String.join(",", hub.stream().map(node -> node.address).toList()))
        .replace("{lab}", partners.get(0).address)
        .replace("{farm}", partners.get(1).address)
        .replace("{cache}", memcached.isEmpty() ? "not installed" : "at " + memcached)
        .replace("{recent}", today.minusDays(2).toString())
        .replace("{day}", today.minusDays(20).toString())
        .replace("{mesohub}", onPath("mesohub").map(DemoCommand::quoted).orElse(jar))
        .replace("{folder}", quoted(folder.toString()));
  }

  /** Follows the leader, and restarts dead nodes when the file {@code restart} appears. */
  private void supervise(Sandbox sandbox) throws IOException, InterruptedException {
    while (!sandbox.isClosed()) {
      if (Files.deleteIfExists(sandbox.folder.resolve("restart"))) {
        for (DemoNode node : Stream.concat(hub.stream(), partners.stream()).toList()) {
          node.restartIfDead();
        }
      }
      Thread.sleep(POLL_MS);
      recordLeader(sandbox.folder);
    }
  }

  /** Writes the leader's process id to {@code leader.pid}, which is empty while there is none. */
  private void recordLeader(Path folder) throws IOException {
    Optional<DemoNode> leader = hub.stream().filter(DemoCommand::isLeader).findFirst();
    String pid = leader.map(node -> node.pid() + "\n").orElse("");
    Path next = Files.writeString(folder.resolve("leader.tmp"), pid);
    Files.move(next, folder.resolve("leader.pid"), StandardCopyOption.ATOMIC_MOVE);
  }

  private static boolean isLeader(DemoNode node) {
    return node.get("/pages/cluster")
        .filter(own -> own.getString("role").equals("LEADER"))
        .isPresent();
  }

  private Optional<String> onPath(String program) {
    return Stream.of(console.environment().getOrDefault("PATH", "").split(":"))
        .map(folder -> new File(folder, program))
        .filter(file -> file.isFile() && file.canExecute())
        .map(File::getAbsolutePath)
        .findFirst();
  }

  private static String quoted(String word) {
    return word.matches("[\\w/.-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
  }
}
