package org.mesohub.node.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mesohub.node.NodeFixture.eventually;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.mesohub.node.Federation;
import org.mesohub.node.RecoveryRig;
import org.mesohub.node.RecoveryRig.Ran;
import org.mesohub.node.model.oracle.Review;

/**
 * Drawn steps of a logger that sends its file again and again, of a manager who shifts its rows and
 * approves its days, and of the node's life. The owner, its copy and a partner's copy must equal
 * {@link Review}.
 */
final class ReviewTrial implements AutoCloseable {
  private static final String OWNER = "owner";
  private static final String COPY = "copy";
  private static final String PARTNER = "partner";
  private static final Instant START = Instant.parse("2024-05-30T00:00:00Z");
  private static final int DAYS = 4;
  private static final int SLOTS = DAYS * Review.SLOTS_PER_DAY;

  private interface Action {
    void run() throws Exception;
  }

  private final Map<String, Action> operations =
      new TreeMap<>(
          Map.of(
              "send", this::send,
              "correct", this::correct,
              "shift", this::shift,
              "withdraw", this::withdraw,
              "approve-or-reopen", this::approveOrReopen,
              "apply", this::apply,
              "kill", this::kill));

  private final Path folder;
  private final Random random;
  private final Federation clusters;
  private final Review oracle = new Review();
  private final Map<Integer, Integer> file = new TreeMap<>();

  /** The ids of shifts by step, and of approvals by day. */
  private final Map<Integer, String> shifts = new HashMap<>();

  private final Map<Integer, String> approvals = new HashMap<>();
  private final List<String> log = new ArrayList<>();
  private int step;
  private int lastNumber;

  ReviewTrial(Path folder, long seed) throws IOException {
    this.folder = folder;
    this.random = new Random(seed);
    this.clusters = new Federation(folder, List.of(OWNER, COPY, PARTNER));
  }

  /** Restores the owner half way. Returns the number of shifts that were made. */
  int verify(int steps) throws Exception {
    clusters.start(OWNER, "");
    clusters.start(
        COPY,
        "federation: {acceptDeletionsFrom: [owner]}\n",
        clusters.peer(OWNER, "pull: {networks: [], every: 1s}"));
    clusters.start(PARTNER, "");
    IntStream.range(0, SLOTS)
        .filter(slot -> random.nextInt(3) > 0)
        .forEach(slot -> file.put(slot, ++lastNumber));
    put("logger.csv", file);
    oracle.put(++step, file);
    invitePartner("--allow copy --share n", "");
    eventually("the copy", () -> at(PARTNER, "peer copy owner n").succeeded());

    List<String> names = List.copyOf(operations.keySet());
    for (int left = steps - 1; left >= 0; left--) {
      operations.get(names.get(random.nextInt(names.size()))).run();
      if (left == steps / 2) {
        restore();
      }
      compare(OWNER, "n");
      assertThat(lines(OWNER, "aside --values").map(cells -> slot(cells[2])).sorted())
          .as(this::history)
          .containsExactlyElementsOf(oracle.waiting());
      if (left % 15 == 0) {
        eventually("the copy", () -> compare(COPY, "n"));
        eventually("the partner's copy", () -> compare(PARTNER, "n@owner"));
      }
    }
    return shifts.size();
  }

  private void invitePartner(String invitation, String join) {
    String line = at(OWNER, "peer invite partner " + invitation).succeeded().out().strip();
    at(PARTNER, "peer join " + line + " --proxy none" + join).succeeded();
  }

  /** The logger has said all of this before, so nothing may change. */
  private void send() throws IOException {
    put("logger.csv", file);
  }

  private void correct() throws IOException {
    Map<Integer, Integer> numbers = new TreeMap<>();
    random.ints(3, 0, SLOTS).forEach(slot -> numbers.put(slot, ++lastNumber));
    put("fix-" + ++step + ".csv", numbers);
    oracle.put(step, numbers);
  }

  /** Most are refused, so it draws until one is not. */
  private void shift() {
    for (int tries = 0; tries < 8; tries++) {
      int from = random.nextInt(SLOTS);
      int to = from + 1 + random.nextInt(30);
      int by = random.nextBoolean() ? 1 : -1;
      Ran ran =
          at(OWNER, "shift -s n/G --from %s --to %s --by %dh".formatted(time(from), time(to), by));
      boolean moves = oracle.shift(++step, from, to, by);
      assertThat(ran.out().contains("--withdraw")).as(this::history).isEqualTo(moves);
      if (moves) {
        shifts.put(step, id(ran));
        return;
      }
    }
  }

  private void withdraw() {
    List<Integer> steps = oracle.shifts();
    if (!steps.isEmpty()) {
      int undone = steps.get(random.nextInt(steps.size()));
      Ran ran = at(OWNER, "shift --withdraw " + shifts.get(undone));
      assertThat(ran.code() == 0).as(this::history).isEqualTo(oracle.withdraw(undone));
    }
  }

  private void approveOrReopen() {
    int day = random.nextInt(DAYS);
    if (oracle.finalDays.remove(day)) {
      at(OWNER, "approve --withdraw " + approvals.get(day)).succeeded();
    } else {
      int first = day * Review.SLOTS_PER_DAY;
      String period = " --from " + time(first) + " --to " + time(first + Review.SLOTS_PER_DAY);
      approvals.put(day, id(at(OWNER, "approve -s n/G" + period).succeeded()));
      oracle.finalDays.add(day);
    }
  }

  private void apply() {
    Ran ran = at(OWNER, "aside --apply");
    oracle.apply(++step);
    assertThat(ran.code()).as(this::history).isEqualTo(oracle.waiting().isEmpty() ? 0 : 1);
  }

  private void kill() throws Exception {
    clusters.at(OWNER).compact();
    clusters.at(OWNER).interrupt();
    clusters.at(OWNER).start();
  }

  private void restore() throws Exception {
    at(OWNER, "backup " + folder.resolve("backup")).succeeded();
    clusters.stop(OWNER);
    RecoveryRig.remove(folder.resolve(OWNER));
    clusters.start(OWNER, "");
    at(OWNER, "restore " + folder.resolve("backup")).succeeded();
    at(OWNER, "access resume").succeeded();
    invitePartner("--replace", " --replace");
  }

  private void put(String source, Map<Integer, Integer> numbers) throws IOException {
    var csv = new StringBuilder("time,air_temperature[Cel]\n");
    numbers.forEach((slot, number) -> csv.append(time(slot) + "," + number / 10.0 + "\n"));
    at(OWNER, "put --network n --station G " + Files.writeString(folder.resolve(source), csv))
        .succeeded();
  }

  private static Instant time(int slot) {
    return START.plus(Duration.ofHours(slot));
  }

  private static int slot(String time) {
    return (int) Duration.between(START, Instant.parse(time)).toHours();
  }

  private static String id(Ran ran) {
    return ran.out().replaceFirst("(?s).*--withdraw (\\S+).*", "$1");
  }

  private Ran at(String cluster, String command) {
    Ran ran = RecoveryRig.run(clusters.at(cluster), command.split(" ", -1));
    log.add(command + " -> " + ran.text().strip());
    return ran;
  }

  private Stream<String[]> lines(String cluster, String command) {
    return RecoveryRig.run(clusters.at(cluster), (command + " -f csv").split(" ", -1))
        .succeeded()
        .out()
        .lines()
        .skip(1)
        .map(line -> line.split(",", -1));
  }

  private boolean compare(String cluster, String network) {
    Map<Integer, Integer> shown = new TreeMap<>();
    lines(cluster, "get --raw --scope local --from 2024 --to 2025 -n " + network)
        .forEach(cells ->
            shown.put(slot(cells[2]), (int) Math.round(10 * Double.parseDouble(cells[3]))));
    assertThat(shown).as(() -> "at the " + cluster + " " + history()).isEqualTo(oracle.shown());
    assertThat(
            lines(cluster, "approve --list -n " + network)
                .map(cells -> slot(cells[5]) / Review.SLOTS_PER_DAY))
        .as(() -> "at the " + cluster + " " + history())
        .containsExactlyInAnyOrderElementsOf(oracle.finalDays);
    return true;
  }

  private String history() {
    return "after\n" + String.join("\n", log);
  }

  @Override
  public void close() {
    clusters.close();
  }
}
