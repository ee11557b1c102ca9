package org.mesohub.node.model;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.mesohub.node.Federation;
import org.mesohub.node.NodeFixture;
import org.mesohub.node.RecoveryRig;
import org.mesohub.node.model.oracle.Logger;
import org.mesohub.node.model.oracle.Logger.Meaning;
import org.mesohub.node.model.oracle.Logger.Statement;
import org.mesohub.proto.v1.ObservationServiceGrpcClient;
import org.mesohub.proto.v1.PutHeader;
import org.mesohub.proto.v1.PutRequest;
import org.mesohub.proto.v1.PutResponse;

/**
 * Drawn steps of a logger that sends its file again and again, of people who correct its values and
 * its sensor, and of the node's life. After each, the owner and its copy must equal {@link Logger}.
 */
final class LoggerTrial implements AutoCloseable {
  private static final String OWNER = "owner";
  private static final String COPY = "copy";
  private static final String LOGGER = "logger.csv";
  private static final Instant START = Instant.parse("2024-05-30T00:00:00Z");
  private static final Duration SLOT = Duration.ofHours(5);
  private static final Meaning FIRST = new Meaning("mm", new BigDecimal("0.2"));
  private static final List<Meaning> MEANINGS =
      List.of(
          FIRST,
          new Meaning("mm", new BigDecimal("0.3")),
          new Meaning("mm", new BigDecimal("0.254")),
          new Meaning("in", new BigDecimal("0.01")));

  private interface Action {
    void run() throws Exception;
  }

  private final Map<String, Action> operations =
      new TreeMap<>(
          Map.of(
              "send", this::send,
              "send-changed", this::sendChanged,
              "correct", this::correct,
              "correct-again", this::correctAgain,
              "delete", this::delete,
              "revert", this::revert,
              "sensor", this::sensor,
              "sensor-undone", this::sensorUndone,
              "kill", this::kill,
              "restore", this::restore));

  private final Path folder;
  private final Random random;
  private final Federation clusters;
  private final Logger oracle = new Logger(FIRST);
  private final Map<Integer, Statement> file = new TreeMap<>();
  private final Map<String, Map<Integer, Statement>> byHand = new TreeMap<>();

  /** By step, the commits that a revert can undo whole. */
  private final Map<Integer, Long> commits = new HashMap<>();

  /** The steps that may have stored values of the logger. */
  private final Set<Integer> ofLogger = new TreeSet<>();

  private final List<String> log = new CopyOnWriteArrayList<>();
  private int step;

  LoggerTrial(Path folder, long seed) throws IOException {
    this.folder = folder;
    this.random = new Random(seed);
    this.clusters = new Federation(folder, List.of(OWNER, COPY));
  }

  /** Returns the operations that were not drawn. */
  Set<String> verify(int steps) throws Exception {
    startOwner();
    clusters.start(
        COPY,
        "federation: {acceptDeletionsFrom: [owner]}\n",
        clusters.peer(OWNER, "pull: {networks: [], every: 1s}"));
    for (int slot = 0; slot < 6; slot++) {
      grow();
    }
    run(
        "put --network n --station G --column tips=lwe_thickness_of_precipitation_amount[mm]*0.2 "
            + Files.writeString(folder.resolve(LOGGER), csv(LOGGER, file)));
    oracle.put(++step, file, true);
    List<String> names = List.copyOf(operations.keySet());
    Set<String> undrawn = new TreeSet<>(names);
    for (int left = steps - 1; left >= 0; left--) {
      String name = names.get(random.nextInt(names.size()));
      undrawn.remove(name);
      log.add("# " + name);
      operations.get(name).run();
      compare(OWNER);
      if (left % 10 == 0) {
        clusters.settle();
        compare(COPY);
      }
    }
    return undrawn;
  }

  private void startOwner() throws Exception {
    clusters.start(OWNER, "compaction: {enabled: false}\n");
  }

  private void grow() {
    file.put(file.size(), tips());
  }

  /** Few numbers, so that a source often returns to an earlier one. */
  private Statement tips() {
    return new Statement(LOGGER, 1 + random.nextInt(3), true);
  }

  private void send() {
    grow();
    put(LOGGER, file);
  }

  private void sendChanged() {
    for (int changes = 0; changes < 3; changes++) {
      file.put(random.nextInt(file.size()), tips());
    }
    put(LOGGER, file);
  }

  /** No two sources have a number in common. */
  private void correct() {
    int person = random.nextInt(2);
    String source = "fix" + person + ".csv";
    Map<Integer, Statement> cells = byHand.computeIfAbsent(source, added -> new TreeMap<>());
    for (int changes = 0; changes < 3; changes++) {
      cells.put(
          random.nextInt(file.size()),
          new Statement(source, 10 + 10 * person + random.nextInt(2), false));
    }
    put(source, cells);
  }

  private void correctAgain() {
    byHand.forEach(this::put);
  }

  /** Half of the files come as from a watched folder. */
  private void put(String source, Map<Integer, Statement> cells) {
    boolean mayDelete = random.nextBoolean();

    log.add(
        "put "
            + source
            + (mayDelete ? " " : " keeping deletions ")
            + cells.entrySet().stream()
                .map(one -> one.getKey() + "=" + one.getValue().number())
                .toList());
    var header =
        PutHeader.newBuilder()
            .setDefaultNetwork("n")
            .setStation("G")
            .setSource(source)
            .setKeepDeletions(!mayDelete);
    PutResponse response =
        NodeFixture.await(
                clusters
                    .at(OWNER)
                    .call(
                        ObservationServiceGrpcClient.Put,
                        List.of(
                            PutRequest.newBuilder().setHeader(header).build(),
                            PutRequest.newBuilder()
                                .setData(ByteString.copyFromUtf8(csv(source, cells)))
                                .build())))
            .get(0);
    boolean changes = oracle.put(++step, cells, mayDelete);
    assertThat(response.getStored() + response.getCorrected() > 0)
        .as(this::history)
        .isEqualTo(changes);
    if (changes) {
      commits.put(step, response.getCommit());
    }
    if (source.equals(LOGGER)) {
      ofLogger.add(step);
    }
  }

  private void delete() {
    List<Integer> slots = List.copyOf(oracle.amounts().keySet());
    if (slots.size() > 3) {
      int from = slots.get(random.nextInt(slots.size()));
      long commit =
          commitOf(run("delete --yes -s n/G --from " + time(from) + " --to " + time(from + 1)));
      oracle.delete(++step, from, from + 1);
      commits.put(step, commit);
    }
  }

  private void revert() {
    List<Integer> steps = oracle.inForce().stream().filter(commits::containsKey).toList();
    if (!steps.isEmpty()) {
      int reverted =
          steps.get(Math.max(random.nextInt(steps.size()), random.nextInt(steps.size())));
      long commit = commitOf(run("revert --yes --commit " + commits.get(reverted)));
      oracle.revert(++step, reverted);
      commits.put(step, commit);
      ofLogger.add(step);
    }
  }

  /** The logger sends new rows meanwhile. */
  private void sensor() throws Exception {
    int from = random.nextBoolean() ? 0 : random.nextInt(file.size());
    Meaning meaning = MEANINGS.get(random.nextInt(MEANINGS.size()));
    CompletableFuture<?> correction = CompletableFuture.runAsync(() -> set(from, meaning));
    for (int rows = 0; rows < 3; rows++) {
      grow();
      put(LOGGER, Map.of(file.size() - 1, file.get(file.size() - 1)));
    }
    correction.get();
    corrected(from, meaning);
  }

  private void sensorUndone() {
    Meaning other = MEANINGS.get(random.nextInt(MEANINGS.size()));
    String report = set(0, other);
    send();
    if (report.contains("--commit")) {
      run("revert --yes --commit " + commitOf(report));
      commits.keySet().removeAll(ofLogger);
    } else {
      corrected(0, other);
    }
  }

  private String set(int from, Meaning meaning) {
    return run(
        "sensors set n/G tips=lwe_thickness_of_precipitation_amount[%s]*%s --apply%s"
            .formatted(
                meaning.unit().equals("in") ? "[in_i]" : "mm",
                meaning.factor(),
                from == 0 ? "" : " --from " + time(from)));
  }

  /** A correction has stored the logger's values again, so their puts no longer hold them. */
  private void corrected(int from, Meaning meaning) {
    oracle.correct(from, meaning);
    commits.keySet().removeAll(ofLogger);
  }

  private void kill() throws Exception {
    if (random.nextBoolean()) {
      clusters.at(OWNER).compact();
    }
    clusters.at(OWNER).interrupt();
    clusters.at(OWNER).start();
  }

  private void restore() throws Exception {
    run("backup " + folder.resolve("backup"));
    clusters.stop(OWNER);
    RecoveryRig.remove(folder.resolve(OWNER));
    startOwner();
    run("restore " + folder.resolve("backup"));
  }

  private static String csv(String source, Map<Integer, Statement> cells) {
    var csv =
        new StringBuilder(
            source.equals(LOGGER)
                ? "time,tips\n"
                : "time,lwe_thickness_of_precipitation_amount[mm]\n");
    cells.forEach(
        (slot, what) -> csv.append(time(slot)).append(',').append(what.number()).append('\n'));
    return csv.toString();
  }

  private static Instant time(int slot) {
    return START.plus(SLOT.multipliedBy(slot));
  }

  private static long commitOf(String report) {
    return Long.parseLong(report.replaceFirst("(?s).*commit (\\d+).*", "$1"));
  }

  private String run(String command) {
    String out = RecoveryRig.run(clusters.at(OWNER), command.split(" ", -1)).succeeded().out();
    log.add(
        command
            + " -> "
            + out.strip().lines().filter(line -> line.contains("commit")).findFirst().orElse(""));
    return out;
  }

  private void compare(String cluster) {
    List<String[]> lines =
        RecoveryRig.run(
                clusters.at(cluster),
                "get",
                "--raw",
                "--scope",
                "local",
                "--from",
                "2024",
                "--to",
                "2026")
            .succeeded()
            .out()
            .lines()
            .map(line -> line.split(",", -1))
            .toList();
    Map<Integer, String> amounts = new TreeMap<>();
    for (String[] cells : lines.subList(1, lines.size())) {
      int slot = (int) Duration.between(START, Instant.parse(cells[2])).dividedBy(SLOT);
      for (int i = 3; i < cells.length; i++) {
        if (!cells[i].isEmpty() && !cells[i].startsWith("-9999")) {
          String amount =
              new BigDecimal(cells[i]).stripTrailingZeros().toPlainString()
                  + (lines.get(0)[i].contains("[mm]") ? " mm" : " in");
          amounts.merge(slot, amount, (one, other) -> one + " and " + other);
        }
      }
    }
    assertThat(amounts).as(() -> "at the " + cluster + " " + history()).isEqualTo(oracle.amounts());
  }

  private String history() {
    return "after\n" + String.join("\n", log);
  }

  @Override
  public void close() {
    clusters.close();
  }
}
