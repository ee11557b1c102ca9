package org.mesohub.chaos;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Something bad that happens to a cluster, and the end of it. */
@SuppressWarnings("ImmutableEnumChecker")
enum Scenario {
  KILL_LEADER(1, Needs.NOTHING, field -> field.kill(field.leader())),
  KILL_FOLLOWER(3, Needs.NOTHING, field -> field.kill(field.follower())),
  KILL_TWO(3, Needs.NOTHING, field -> field.kill(field.leader(), field.follower())),
  KILL_ALL(
      2,
      Needs.NOTHING,
      field -> field.kill(IntStream.rangeClosed(1, field.count).boxed().toArray())),
  PAUSE_2S(1, Needs.NOTHING, field -> field.freeze(2_000)),
  PAUSE_5S(1, Needs.NOTHING, field -> field.freeze(5_000)),
  PAUSE_15S(1, Needs.NOTHING, field -> field.freeze(15_000)),
  LEADER_ALONE(3, Needs.NETNS, field -> field.cut(seconds(field, 3, 10), field.leader())),
  FOLLOWER_ALONE(3, Needs.NETNS, field -> field.cut(seconds(field, 3, 10), field.follower())),
  LEADER_IN_MINORITY(
      5,
      Needs.NETNS,
      field -> field.cut(seconds(field, 3, 10), field.leader() + "," + field.follower())),
  BRIDGE(
      3, Needs.NETNS, field -> field.cut(seconds(field, 5, 10), field.leader(), field.follower())),
  FLAPPING(
      3,
      Needs.NETNS,
      field -> {
        int victim = field.leader();
        for (int i = 0; i < 10; i++) {
          field.cut(1_000, victim);
          Watch.pause(1_000);
        }
      }),
  CUT_80S(3, Needs.NETNS, field -> field.cut(80_000, field.leader())),
  SLOW_LINK(
      3,
      Needs.NETNS,
      field -> {
        int victim = field.anyone();
        field.scripts.run("delay.sh", victim, 30, 20, 1);
        Watch.pause(10_000);
        field.scripts.run("delay.sh", victim, "off");
      }),
  DISK_FULL(1, Needs.DISK, field -> field.disk("full", "free", false)),
  NO_ROOM(3, Needs.DISK, Field::leaveNoRoom),
  DISK_READ_ONLY(1, Needs.ROOT, field -> field.disk("readonly", "writable", true)),
  FSYNC_FAILS(1, Needs.ROOT, field -> field.disk("failfsync", "okfsync", true)),
  CHUNK_BIT_FLIPPED(3, Needs.NOTHING, field -> field.damageChunks()),
  LOG_BIT_FLIPPED(3, Needs.NOTHING, field -> field.damageLog()),
  FOLDER_LOST(3, Needs.NOTHING, field -> field.loseFolder()),
  ROLLING_RESTART(
      1,
      Needs.NOTHING,
      field -> {
        for (int number = 1; number <= field.count; number++) {
          field.restartGently(number);
        }
      }),
  LEADER_ENDS_GENTLY(1, Needs.NOTHING, field -> field.restartGently(field.leader()));

  /** What the cluster must have been made with. */
  enum Needs {
    NOTHING,
    ROOT,
    NETNS,
    DISK
  }

  private interface Script {
    void run(Field field);
  }

  /**
   * A cluster that a fault happens to, what was done to it, and when it struck: 0 when nobody told.
   */
  static final class Field {
    private static final long LEADER_PATIENCE_MILLIS = 30_000;

    /** A node that its disk failed may want to be started anew, once there is room again. */
    private static final long RESTART_AFTER_MILLIS = 15_000;

    /** Nodes look at their disks every half second, and ask each other every second. */
    private static final long NOTICED_MILLIS = 2_000;

    /** Puts that were sent for so long after that are judged. */
    private static final long NO_ROOM_MILLIS = 10_000;

    /** A node that cannot write must have stopped by then. */
    private static final long STOP_MILLIS = 20_000;

    private static final Pattern TIME = Pattern.compile("at (\\d+)[.,](\\d{6})");

    final Scripts scripts;
    final Watch watch;
    final Load load;
    final Random random;
    final int count;
    final List<String> told = new ArrayList<>();
    long struckNanos;

    Field(Scripts scripts, Watch watch, Load load, Random random, int count) {
      this.scripts = scripts;
      this.watch = watch;
      this.load = load;
      this.random = random;
      this.count = count;
    }

    /** Runs a script; the first time that one tells is when the fault struck. */
    private void strike(String script, Object... words) {
      String text = scripts.run(script, words);
      long now = System.nanoTime();
      long nowMicros = System.currentTimeMillis() * 1_000;
      Matcher time = TIME.matcher(text);
      if (struckNanos == 0 && time.find()) {
        long micros = Long.parseLong(time.group(1)) * 1_000_000 + Long.parseLong(time.group(2));
        struckNanos = now - (nowMicros - micros) * 1_000;
      }
    }

    int leader() {
      int number = watch.awaitLeader(LEADER_PATIENCE_MILLIS);
      return number > 0 ? number : anyone();
    }

    int follower() {
      int leader = watch.awaitLeader(LEADER_PATIENCE_MILLIS);
      int[] others = IntStream.rangeClosed(1, count).filter(n -> n != leader).toArray();
      return others[random.nextInt(others.length)];
    }

    int anyone() {
      return 1 + random.nextInt(count);
    }

    private void kill(Object... numbers) {
      told.add("kill -9 of " + Arrays.toString(numbers));
      strike("kill.sh", numbers);
      Watch.pause(1_000 + random.nextInt(3_000));
      scripts.run("up.sh");
    }

    private void freeze(long millis) {
      int victim = leader();
      told.add("node " + victim + " frozen");
      strike("pause.sh", victim);
      Watch.pause(millis);
      scripts.run("resume.sh", victim);
    }

    private void cut(long millis, Object... sides) {
      told.add("cut " + Arrays.toString(sides));
      strike("partition.sh", sides);
      Watch.pause(millis);
      scripts.run("heal.sh");
    }

    /**
     * @param stops whether the node must say that something is wrong, and take no more entries
     */
    private void disk(String fault, String cure, boolean stops) {
      int victim = anyone();
      told.add("node " + victim);
      strike("disk.sh", fault, victim);
      Watch.pause(5_000);
      String wrong = stops ? watch.whyNotStopped(victim, STOP_MILLIS) : "";
      scripts.run("disk.sh", cure, victim);
      scripts.run("up.sh", "--wait", 1, "--quiet");
      if (!watch.awaitWell(RESTART_AFTER_MILLIS)) {
        told.add("started anew, as it said " + watch.text());
        scripts.run("kill.sh", victim);
        scripts.run("up.sh");
      }
      if (!wrong.isEmpty()) {
        throw new IllegalStateException("node " + victim + " cannot write and " + wrong);
      }
    }

    /**
     * Fills the disks of so many nodes that no quorum has room, which puts must hear of at once.
     */
    private void leaveNoRoom() {
      int first = leader();
      for (int n = 0; n <= count / 2; n++) {
        strike("disk.sh", "full", 1 + (first - 1 + n) % count);
      }
      Watch.pause(NOTICED_MILLIS);
      long noticed = System.nanoTime();
      Watch.pause(NO_ROOM_MILLIS);
      List<Load.Failure> failures = load.failuresSince(noticed);
      for (int n = 0; n <= count / 2; n++) {
        scripts.run("disk.sh", "free", 1 + (first - 1 + n) % count);
      }
      long refused = failures.stream().filter(Load.Failure::noRoom).count();
      told.add(
          refused + " puts refused for lack of room, " + (failures.size() - refused) + " else");
      if (refused == 0) {
        throw new IllegalStateException("no put was refused for lack of room");
      }
      long most = at(failures, 0.99);
      told.add("after %d ms, p99 %d".formatted(at(failures, 0.5), most));
      if (most > REFUSAL_MILLIS_MAX) {
        throw new IllegalStateException("one put in a hundred failed after " + most + " ms only");
      }
    }

    private static long at(List<Load.Failure> ascending, double quantile) {
      return ascending.get((int) Math.ceil(quantile * ascending.size()) - 1).millis();
    }

    /** Watched from here: the JVM of up.sh's own look would take a fifth of two cores. */
    private void restartGently(int number) {
      strike("kill.sh", "--gently", number);
      scripts.run("up.sh", "--no-wait");
      if (!watch.awaitWell(60_000)) {
        throw new IllegalStateException("node " + number + " has not come back: " + watch.text());
      }
    }

    /** A node comes back without all that it had; it must be taken in anew. */
    private void loseFolder() {
      int victim = anyone();
      told.add("node " + victim + " lost its data folder");
      strike("kill.sh", victim);
      scripts.run("disk.sh", "lose", victim);
      scripts.run("disk.sh", "keep", victim);
      scripts.run("up.sh");
    }

    /** Damages every chunk of a node, which must find that and get them from the others. */
    private void damageChunks() {
      int victim = follower();
      // What was left of a put that failed may be there alone, and nobody could give it back.
      scripts.run("disk.sh", "compact", victim);
      strike("kill.sh", victim);
      try {
        told.add("node " + victim + ": " + scripts.run("disk.sh", "flip-chunks", victim));
      } finally {
        scripts.run("up.sh"); // else the next faults would meet a cluster of two
      }
      long back = System.nanoTime();
      told.add(scripts.run("disk.sh", "scrub", victim));
      long millis = (System.nanoTime() - back) / 1_000_000;
      told.add("in " + millis + " ms");
      if (millis > REPAIR_MILLIS_MAX) {
        throw new IllegalStateException("chunks were healed after " + millis + " ms only");
      }
    }

    /** The node must mend that by itself; if not, it is undone for the sake of later faults. */
    private void damageLog() {
      int victim = follower();
      scripts.run("kill.sh", victim);
      told.add("node " + victim + ": " + scripts.run("disk.sh", "flip-log", victim));
      scripts.run("up.sh", "--wait", 1, "--quiet");
      if (!watch.awaitWell(REPAIR_MILLIS_MAX)) {
        String seen = watch.text();
        scripts.run("kill.sh", victim);
        scripts.run("disk.sh", "unflip", victim);
        scripts.run("up.sh");
        throw new IllegalStateException("the node has not mended its log: " + seen);
      }
      scripts.run("disk.sh", "keep", victim);
    }
  }

  /** A leader that ends in order hands over first. */
  private static final long GENTLE_PAUSE_MILLIS_MAX = 500;

  /** Chunks that other nodes have must be back by then. */
  static final long REPAIR_MILLIS_MAX = 60_000;

  /** Nobody waits longer for the word that there is no room. */
  private static final long REFUSAL_MILLIS_MAX = 1_000;

  private final int nodesMin;
  private final Needs needs;
  private final Script script;

  Scenario(int nodesMin, Needs needs, Script script) {
    this.nodesMin = nodesMin;
    this.needs = needs;
    this.script = script;
  }

  private static long seconds(Field field, int least, int most) {
    return (least + field.random.nextInt(most - least + 1)) * 1_000L;
  }

  /**
   * Lets it happen and ends it; returns when nothing is broken any more, though not all well yet.
   */
  void run(Field field) {
    script.run(field);
  }

  /** Longest time until all is well after its cause is gone, milliseconds. */
  long wellMillisMax() {
    return needs == Needs.NETNS ? 10_000 : 60_000;
  }

  /** Longest time without an acknowledgement until then, milliseconds: a majority goes on. */
  long pauseMillisMax() {
    return switch (this) {
      case KILL_TWO, KILL_ALL, NO_ROOM -> Long.MAX_VALUE;
      case ROLLING_RESTART, LEADER_ENDS_GENTLY -> GENTLE_PAUSE_MILLIS_MAX;
      default -> 10_000;
    };
  }

  /** Whether a node loses what others have, who must give it back. */
  boolean takesChunks() {
    return this == FOLDER_LOST || this == CHUNK_BIT_FLIPPED;
  }

  /** What its script wants beside the tools of the cluster's own needs; empty when nothing. */
  private String program() {
    return switch (this) {
      case DISK_READ_ONLY, FSYNC_FAILS -> "strace";
      case CHUNK_BIT_FLIPPED -> "perl";
      case SLOW_LINK -> "python3";
      default -> "";
    };
  }

  /**
   * Why it cannot be had with such a cluster; empty when it can.
   *
   * @param programs those of {@code strace}, {@code perl} and {@code python3} that work here
   */
  String missing(int nodes, boolean netns, boolean disk, boolean root, Set<String> programs) {
    var missing = new ArrayList<String>();
    if (nodes < nodesMin) {
      missing.add(nodesMin + " nodes");
    }
    if (needs == Needs.NETNS && !netns) {
      missing.add("up.sh --netns");
    }
    if (needs == Needs.DISK && !disk) {
      missing.add("up.sh --disk");
    }
    if (needs == Needs.ROOT && !root) {
      missing.add("root");
    }
    if (!program().isEmpty() && !programs.contains(program())) {
      missing.add(program());
    }
    return String.join(", ", missing);
  }
}
