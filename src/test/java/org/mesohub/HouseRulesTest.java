package org.mesohub;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Rules of this house that a compiler does not know. */
class HouseRulesTest {
  private static final Path MAIN = Path.of("src/main/java");
  private static final Path TESTS = Path.of("src/test/java");
  private static final Pattern HEAP_MEASUREMENT =
      Pattern.compile(
          "(\\.|::)((total|free)Memory|getMemory(Pool)?MXBeans?|getHeapMemoryUsage)\\b");
  private static final Pattern TEST_METHOD = Pattern.compile("@\\w*Test\\w*\\b");
  private static final Pattern UNFINISHED = Pattern.compile("\\b(TODO|FIXME|XXX)\\b");
  private static final Pattern LISTENER = Pattern.compile("\\.onSuccess\\(");
  private static final Pattern STEP =
      Pattern.compile("\\s*\\.(map|mapEmpty|compose|transform|recover|otherwise|andThen)\\(");

  /** The files that may match the wording of messages, because no code comes with those. */
  private static final Set<String> MESSAGE_ADAPTERS =
      Set.of(
          "query/cache/MemcachedServer", // memcached
          "cli/Console", // the operating system
          "cli/client/NodeClient", // Vert.x gRPC
          "cluster/raft/LogStop", // Ratis and the operating system
          "api/config/ConfigFile", // SnakeYAML
          "node/coordination/ClusterMonitor", // the operating system of another member
          "format/binary/netcdf/Hdf5Datasets", // jHDF
          "node/delivery/SftpRecipient", // JSch
          "node/StartupChecks", // the operating system
          "storage/store/mongo/MongoErrors"); // the MongoDB driver

  /**
   * The files that still match the product's own wording. Remove those that get codes; add none.
   */
  private static final Set<String> MESSAGES_WITHOUT_CODES =
      Set.of(
          "query/alerts/Outbox",
          "cli/write/FollowDestination",
          "federation/peer/PeerFailure",
          "grpc/web/UploadOptions",
          "support/heap/HeapPlan",
          "input/mqtt/MessageDecoder",
          "node/service/LocalNode");

  @Test
  void everyPackageSaysWhatItIsAndIsNullMarked() throws IOException {
    List<String> wrong = new ArrayList<>();
    for (Path file : sources()) {
      Path info = file.resolveSibling("package-info.java");
      if (!Files.exists(info)) {
        wrong.add(info + " is missing");
      } else {
        String text = Files.readString(info);
        if (!text.contains("@NullMarked") || !text.startsWith("/**")) {
          wrong.add(info + " lacks @NullMarked or its comment");
        }
      }
    }
    assertThat(wrong.stream().distinct()).isEmpty();
  }

  @Test
  void onlyTheCommandLineWritesToTheStandardStreams() throws IOException {
    assertThat(linesWith(Pattern.compile("System\\.(out|err)\\b|printStackTrace\\(\\)")))
        .filteredOn(line -> !line.startsWith("org/mesohub/cli/"))
        // The log itself goes to standard error.
        .filteredOn(line -> !line.startsWith("org/mesohub/node/log/StandardError.java:"))
        .isEmpty();
  }

  @Test
  void onlyTheHeapPlanReadsTheSizeOfTheHeap() throws IOException {
    assertThat(linesWith(Pattern.compile("\\bmaxMemory\\b")))
        .singleElement()
        .asString()
        .startsWith("org/mesohub/support/heap/HeapPlan.java:");
  }

  /**
   * Other tests leave objects and threads in a shared JVM. Assert charged bytes or a thread's
   * allocations, or measure in the main class of a {@link ChildJvm}.
   */
  @Test
  void noTestMeasuresTheHeapOfASharedJvm() throws IOException {
    List<Path> wrong = new ArrayList<>();
    for (Path file : sources(TESTS)) {
      if (measuresSharedHeap(Files.readString(file))) {
        wrong.add(file);
      }
    }
    assertThat(wrong).isEmpty();
  }

  @Test
  void theHeapRuleAcceptsOnlyProgramsWithoutTests() {
    String measurement = String.join(".", "runtime", "freeMemory();");
    String program = "public static void main(String[] args) {}" + measurement;
    assertThat(measuresSharedHeap(measurement)).isTrue();
    assertThat(measuresSharedHeap("@Test " + program)).isTrue();
    assertThat(measuresSharedHeap(program)).isFalse();
  }

  private static boolean measuresSharedHeap(String source) {
    return HEAP_MEASUREMENT.matcher(source).find()
        && (!source.contains("static void main(") || TEST_METHOD.matcher(source).find());
  }

  /** Act on the type of an exception, a status or the code of a notice. */
  @Test
  void onlyAdaptersMatchTheWordingOfMessages() throws IOException {
    List<String> wrong = new ArrayList<>();
    for (Path file : sources()) {
      String name = MAIN.resolve("org/mesohub").relativize(file).toString().replace(".java", "");
      if (!MESSAGE_ADAPTERS.contains(name) && !MESSAGES_WITHOUT_CODES.contains(name)) {
        MessageMatches.lines(Files.readString(file)).forEach(line -> wrong.add(name + ":" + line));
      }
    }
    assertThat(wrong).isEmpty();
  }

  @Test
  void theMessageRuleTellsMatchingFromFormatting() {
    assertThat(
            List.of(
                "String.valueOf(e.getMessage())\n.contains(\"no unit\")",
                "String said = e.getMessage(); return said.startsWith(Store.OUTAGE);",
                "warning.endsWith(NO_INTERVALS)",
                "OPTION.matcher(String.valueOf(e.getMessage()))",
                "e.getMessage().replace(\"DENIED: \", \"\")",
                "end.getNoticesList().stream().anyMatch(line -> line.matches(\"not checked.*\"))"))
        .allMatch(code -> !MessageMatches.lines(code).isEmpty());
    assertThat(
            List.of(
                "e.getMessage().replace(\"\\n\", \"; \")",
                "e.getMessage().equals(reported)",
                "name.startsWith(\"network_\")"))
        .allMatch(code -> MessageMatches.lines(code).isEmpty());
  }

  @Test
  void nothingIsLeftUnfinished() throws IOException {
    assertThat(linesWith(UNFINISHED)).isEmpty();
  }

  /**
   * A listener that is added to a future just when it completes may run before one that was added
   * earlier: see "Futures" in docs/development/hacking.md.
   */
  @Test
  void noStepOfAFutureFollowsAMereListener() throws IOException {
    List<String> wrong = new ArrayList<>();
    for (Path file : sources()) {
      String text = Files.readString(file);
      Matcher listener = LISTENER.matcher(text);
      while (listener.find()) {
        if (STEP.matcher(text).region(closed(text, listener.end()), text.length()).lookingAt()) {
          wrong.add(file + ":" + text.substring(0, listener.end()).lines().count());
        }
      }
    }
    assertThat(wrong).as("onSuccess where map is wanted").isEmpty();
  }

  /** Position after the parenthesis that closes the one before a position. */
  private static int closed(String text, int from) {
    int at = from;
    for (int open = 1; open > 0; at++) {
      open += text.charAt(at) == '(' ? 1 : text.charAt(at) == ')' ? -1 : 0;
    }
    return at;
  }

  private static List<String> linesWith(Pattern pattern) throws IOException {
    List<String> found = new ArrayList<>();
    for (Path file : sources()) {
      List<String> lines = Files.readAllLines(file);
      for (int i = 0; i < lines.size(); i++) {
        if (pattern.matcher(lines.get(i)).find()) {
          found.add(MAIN.relativize(file) + ":" + (i + 1) + ": " + lines.get(i).strip());
        }
      }
    }
    return found;
  }

  private static List<Path> sources() throws IOException {
    return sources(MAIN);
  }

  private static List<Path> sources(Path root) throws IOException {
    try (Stream<Path> files = Files.walk(root)) {
      List<Path> sources = files.filter(file -> file.toString().endsWith(".java")).toList();
      assertThat(sources).as("sources below " + root.toAbsolutePath()).hasSizeGreaterThan(100);
      return sources;
    }
  }
}
