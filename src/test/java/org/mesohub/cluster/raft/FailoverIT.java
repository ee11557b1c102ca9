package org.mesohub.cluster.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.Eventually;
import org.mesohub.FreePorts;

/** Three real processes: the leader is killed, another goes on, and the killed one comes back. */
class FailoverIT {
  private static final long PATIENCE_SECONDS = 120;

  @TempDir Path folder;

  private final List<String> arguments = new ArrayList<>();
  private final Voter[] voters = new Voter[3];

  @AfterEach
  void stop() throws Exception {
    for (Voter voter : voters) {
      if (voter != null) {
        voter.kill();
      }
    }
  }

  @Test
  @Tag("slow")
  void twentyKillsOfTheLeader() throws Exception {
    print("kill -9 of the leader to the next commit", failovers(20));
  }

  private List<Long> failovers(int kills) throws Exception {
    startAll();
    List<Long> millis = new ArrayList<>();
    for (int i = 0; i < kills; i++) {
      Voter leader = awaitWriter(voter -> true);
      Thread.sleep(1_000);
      long killed = System.nanoTime();
      leader.kill();
      Voter next = awaitWriter(voter -> voter != leader && voter.lastAckNanos > killed);
      millis.add((next.lastAckNanos(killed) - killed) / 1_000_000);
      assertThat(next.term).as("term of the new leader").isGreaterThan(leader.term);
      start(leader.number);
      Voter again = voters[leader.number - 1];
      await("node up again", () -> again.up);
      Thread.sleep(1_500);
    }
    return millis;
  }

  private static void print(String what, List<Long> millis) {
    List<Long> sorted = new ArrayList<>(millis);
    Collections.sort(sorted);
    System.out.printf(
        "%s: median %d ms, max %d ms, all %s%n",
        what, sorted.get(sorted.size() / 2), sorted.get(sorted.size() - 1), millis);
  }

  private void startAll() throws IOException {
    for (int i = 0; i < 6; i++) {
      arguments.add(Integer.toString(FreePorts.one()));
    }
    for (int number = 1; number <= 3; number++) {
      start(number);
    }
  }

  private void start(int number) throws IOException {
    voters[number - 1] = new Voter(number, folder.resolve("n" + number), arguments);
  }

  private Voter awaitWriter(Predicate<Voter> condition) throws Exception {
    await("a commit", () -> writer(condition).isPresent());
    return writer(condition).orElseThrow();
  }

  private Optional<Voter> writer(Predicate<Voter> condition) {
    return List.of(voters).stream()
        .filter(voter -> voter.process.isAlive() && voter.lastAckNanos > 0)
        .filter(condition)
        .max((a, b) -> Long.compare(a.lastAckNanos, b.lastAckNanos));
  }

  private static void await(String what, java.util.function.BooleanSupplier condition)
      throws Exception {
    Eventually.until(what, Duration.ofSeconds(PATIENCE_SECONDS), condition::getAsBoolean);
  }

  /** A process of {@link LogNode} and what it has printed. */
  private static final class Voter {
    final int number;
    final Process process;
    private final Map<Long, Long> firstAckNanos = new ConcurrentHashMap<>();
    volatile boolean up;
    volatile long term;
    volatile long lastAckNanos;

    Voter(int number, Path folder, List<String> ports) throws IOException {
      this.number = number;
      List<String> command = new ArrayList<>();
      command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
      command.addAll(List.of("-Xmx96m", "-XX:+UseSerialGC", "-XX:ReservedCodeCacheSize=64m"));
      command.addAll(List.of("-cp", System.getProperty("java.class.path")));
      command.addAll(List.of(LogNode.class.getName(), Integer.toString(number), folder.toString()));
      command.addAll(ports);
      process = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.DISCARD).start();
      Thread reader = new Thread(this::read);
      reader.setDaemon(true);
      reader.start();
    }

    private void read() {
      try (BufferedReader out =
          new BufferedReader(
              new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8))) {
        for (String line = out.readLine(); line != null; line = out.readLine()) {
          if (line.startsWith("up")) {
            up = true;
          } else if (line.startsWith("ack") && line.endsWith(".")) {
            term = Long.parseLong(line.split(" ")[1]);
            long now = System.nanoTime();
            firstAckNanos.putIfAbsent(term, now);
            lastAckNanos = now;
          }
        }
      } catch (IOException e) {
        // killed
      }
    }

    /** The first acknowledgement of its present term. */
    long lastAckNanos(long since) {
      return firstAckNanos.values().stream()
          .filter(nanos -> nanos > since)
          .min(Long::compare)
          .orElse(lastAckNanos);
    }

    void kill() throws InterruptedException {
      process.destroyForcibly();
      process.waitFor();
    }
  }
}
