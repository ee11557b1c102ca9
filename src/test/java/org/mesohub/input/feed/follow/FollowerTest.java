package org.mesohub.input.feed.follow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.mesohub.Seeds;
import org.mesohub.format.Collected;
import org.mesohub.format.SourceHints;

@Tag("long")
class FollowerTest {
  private static final String HEADING = "network,station,time,air_temperature[Cel]\n";
  private static final String OTHER_HEADING = "network,station,time,relative_humidity[%]\n";
  private static final Instant START = Instant.parse("2024-01-15T00:00:00Z");

  @TempDir Path root;
  private Path data;
  private Path file;
  private Path state;
  private ReadingDestination node;
  private final List<String> messages = new ArrayList<>();
  private CheckpointFolder store;
  private Follower follower;
  private long nanos;
  private Instant modified = Instant.now().plusSeconds(3_600);

  @BeforeEach
  void prepare() throws IOException {
    Path folder = Files.createTempDirectory(root, "case");
    data = Files.createDirectory(folder.resolve("data"));
    file = data.resolve("roof.dat");
    state = folder.resolve("state");
    node = new ReadingDestination();
  }

  @AfterEach
  void stop() throws IOException {
    if (follower != null) {
      follower.close();
      store.close();
      follower = null;
    }
  }

  private void start(Path followed) throws IOException {
    stop();
    store = CheckpointFolder.open(state);
    var paths = new FollowedPaths(List.of(followed.toString()), Set.of("done"), messages::add);
    follower = new Follower(paths, store, node, Duration.ofSeconds(2), () -> nanos, messages::add);
    drain();
  }

  private void drain() {
    do {
      nanos += 500_000_000L;
    } while (follower.poll() != Follower.Work.NONE);
  }

  private static String row(int minute, int value) {
    return "farm,ROOF," + START.plusSeconds(60L * minute) + "," + value + ".5\n";
  }

  private static String rows(int from, int to) {
    return IntStream.range(from, to).mapToObj(i -> row(i, i % 40)).collect(Collectors.joining());
  }

  private static List<String> read(String... tables) {
    return Stream.of(tables).flatMap(table -> Collected.of(table).rows().stream()).toList();
  }

  private void append(Path to, String text) throws IOException {
    append(to, text.getBytes(StandardCharsets.UTF_8));
  }

  private void append(Path to, byte[] bytes) throws IOException {
    Files.write(to, bytes, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    touch(to);
  }

  @Test
  void aRewindRepeatsAtLeastTheLinesAfterItsReceipt() throws IOException {
    append(file, HEADING);
    start(file);
    long kept = 0;
    for (int minute = 0; minute < 60; minute++) {
      append(file, rows(minute, minute + 1));
      drain();
      kept = minute == 39 ? node.receipt() : kept;
    }
    start(file);
    node.rows.clear();
    follower.rewind(kept);
    start(file);
    assertThat(node.rows)
        .containsAll(read(HEADING + rows(40, 60)))
        .doesNotContainAnyElementsOf(read(HEADING + rows(0, 20)));
  }

  private void overwrite(Path to, String text) throws IOException {
    touch(Files.writeString(to, text));
  }

  private void touch(Path path) throws IOException {
    modified = modified.plusSeconds(1);
    Files.setLastModifiedTime(path, FileTime.from(modified));
  }

  private static byte[] gzip(String text) throws IOException {
    var bytes = new ByteArrayOutputStream();
    try (var out = new GZIPOutputStream(bytes)) {
      out.write(text.getBytes(StandardCharsets.UTF_8));
    }
    return bytes.toByteArray();
  }

  @ParameterizedTest
  @CsvSource({"LF,UTF-8", "CRLF,UTF-8", "CR,UTF-8", "CRLF,UTF-16"})
  void aFileWrittenByteByByteYieldsEachRowOnce(String end, String charset) throws IOException {
    String first = HEADING + rows(0, 3);
    String second = OTHER_HEADING + rows(3, 5);
    String lineEnd = end.replace("CR", "\r").replace("LF", "\n");
    start(data);
    for (byte b : (first + second).replace("\n", lineEnd).getBytes(Charset.forName(charset))) {
      append(file, new byte[] {b});
      drain();
    }
    assertThat(node.rows).isEqualTo(read(first, second));
    assertThat(node.rejectedLines).isEmpty();
  }

  @Test
  void aLoggersNewHeadingAppliesAfterItHasLeftTheContext() throws IOException {
    node.hints = SourceHints.NONE.withZone(ZoneOffset.UTC);
    String first = toa5("AirTC", "Deg C", 0, 3_000);
    String second = toa5("RH", "%", 3_000, 9_000);
    int split = second.lastIndexOf("\n\"") + 1;
    append(file, first + second.substring(0, split));
    start(file);
    append(file, second.substring(split));
    start(file);

    var expected = new ArrayList<>(node.read(first.getBytes(StandardCharsets.UTF_8), 0).rows());
    expected.addAll(node.read(second.getBytes(StandardCharsets.UTF_8), 0).rows());
    assertThat(node.rows).hasSize(9_000).isEqualTo(expected);
    assertThat(node.uploads.get(2).contextBytes()).isLessThan(140 << 10);
  }

  private static String toa5(String name, String unit, int from, int to) {
    return """
    "TOA5","ROOF","CR1000","1002","CR1000.Std.32","CPU:roof 20240101.CR1","1234","Table1"
    "TIMESTAMP","RECORD","%s_Avg"
    "TS","RN","%s"
    "","","Avg"
    """
            .formatted(name, unit)
        + IntStream.range(from, to)
            .mapToObj(i ->
                "\"%s\",%d,%d.5\n"
                    .formatted(
                        START.plusSeconds(600L * i).toString().replace('T', ' ').replace("Z", ""),
                        i,
                        i % 40))
            .collect(Collectors.joining());
  }

  /** Appends the last lines one by one, and expects the rows of the whole file. */
  private void assertSameAsWhole(String text, int appended) throws IOException {
    List<String> lines = text.lines().map(line -> line + "\n").toList();
    append(file, String.join("", lines.subList(0, lines.size() - appended)));
    start(data);
    for (String line : lines.subList(lines.size() - appended, lines.size())) {
      append(file, line);
      drain();
    }
    List<String> whole = node.read(text.getBytes(StandardCharsets.UTF_8), 0).rows();
    assertThat(whole).isNotEmpty();
    assertThat(node.rows).as("%s", messages).containsExactlyInAnyOrderElementsOf(whole);
  }

  private static String table(
      String heading, String format, Instant from, int minutes, int rows, ZoneId zone) {
    var times = DateTimeFormatter.ofPattern(format, Locale.ROOT).withZone(zone);
    return IntStream.range(0, rows)
        .mapToObj(i -> times.format(from.plusSeconds(60L * minutes * i)).formatted(i % 40) + "\n")
        .collect(Collectors.joining("", heading + "\n", ""));
  }

  @Test
  void dateOrderAndDecimalMarkAreThoseOfTheWholeFile() throws IOException {
    node.hints = SourceHints.NONE.withZone(ZoneOffset.UTC);
    // From January 1 to February 5: only lines outside the short context have a day above 12.
    Instant from = Instant.parse("2024-01-01T00:00:00Z");
    assertSameAsWhole(
        table(
            "station;time;temp_c",
            "'ROOF;'dd/MM/yyyy HH:mm';%d,5'",
            from,
            2,
            25_500,
            ZoneOffset.UTC),
        3);
  }

  @Test
  void theRepeatedHourIsResolvedLineByLine() throws IOException {
    ZoneId zone = ZoneId.of("America/Denver");
    node.hints = SourceHints.NONE.withZone(zone);
    Instant from = Instant.parse("2024-11-03T06:00:00Z");
    assertSameAsWhole(
        table("station,time,temp_c", "'ROOF,'yyyy-MM-dd HH:mm',%d.5'", from, 20, 14, zone), 12);
  }

  @Test
  void aLongTableGetsEveryCell() throws IOException {
    node.hints =
        SourceHints.NONE.withMapping("station = s\ntime = t\nvariable = name\nvalue = value\n");
    append(file, "s,t,name,value\nA,2024-05-01T12:00:00Z,air_temp,18.5\n");
    start(data);
    append(file, "A,2024-05-01T12:00:00Z,relative_humidity,55\n");
    drain();
    assertThat(node.rows).hasSize(2).last().asString().contains("=55");
  }

  @Test
  void aLoggersIntervalIsThatOfTheWholeFile() throws IOException {
    node.hints = SourceHints.NONE.withZone(ZoneOffset.UTC);
    assertSameAsWhole(toa5("AirTC", "Deg C", 0, 9_000), 3);
  }

  @Test
  void aLoggersFirstRowGetsItsIntervalFromTheSecond() throws IOException {
    node.hints = SourceHints.NONE.withZone(ZoneOffset.UTC);
    String one = toa5("AirTC", "Deg C", 0, 1);
    String two = toa5("AirTC", "Deg C", 0, 2);
    append(file, one);
    start(data);
    append(file, two.substring(one.length()));
    drain();
    assertThat(node.rows).containsAll(node.read(two.getBytes(StandardCharsets.UTF_8), 0).rows());
  }

  @Test
  void aCorrectionIsNotUndoneByTheContext() throws IOException {
    String text = HEADING + rows(0, 3_000) + row(0, 99) + rows(3_000, 6_000);
    append(file, text);
    start(data);
    append(file, row(6_000, 1) + row(1, 98));
    drain();
    assertThat(node.rows).isEqualTo(read(text + row(6_000, 1) + row(1, 98)));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void randomWritesRotationsAndCrashesLoseNothing(boolean named) throws IOException {
    for (int seed = 0; seed < Seeds.count(14, 40); seed++) {
      stop();
      prepare();
      var random = new Random(seed);
      Path followed = named ? file : data;
      var expected = new ArrayList<String>();
      String heading = HEADING;
      append(file, heading + row(0, 0));
      expected.addAll(read(heading + row(0, 0)));
      start(followed);
      int minute = 1;
      for (int step = 0; step < 40; step++) {
        int action = random.nextInt(12);
        if (action < 3) {
          if (action == 0) {
            Files.move(file, data.resolve("roof.dat." + step + ".backup"));
          } else if (action == 1) {
            touch(Files.copy(file, data.resolve("roof.dat." + step)));
            overwrite(file, "");
          }
          heading = random.nextBoolean() ? HEADING : OTHER_HEADING;
          append(file, heading);
        }
        String line = row(random.nextInt(5) == 0 ? minute - 1 : minute++, step + 1);
        int cut = random.nextInt(line.length());
        append(file, line.substring(0, cut));
        if (follower != null && random.nextBoolean()) {
          drain();
        }
        append(file, line.substring(cut));
        expected.addAll(read(heading + line));
        if (action == 3) {
          stop();
        } else if (action == 4) {
          start(followed);
        } else if (action == 5 && follower != null) {
          crashAfterNextPut();
        }
      }
      start(followed);
      assertThat(ReadingDestination.latest(node.rows))
          .as("seed %d", seed)
          .isEqualTo(ReadingDestination.latest(expected));
      assertThat(node.rows).as("seed %d", seed).containsAll(expected).isSubsetOf(expected);
    }
  }

  private void crashAfterNextPut() throws IOException {
    node.afterStoring =
        () -> {
          throw new IllegalStateException("killed");
        };
    assertThatThrownBy(this::drain).hasMessage("killed");
    node.afterStoring = () -> {};
    stop();
  }

  @ParameterizedTest
  @CsvSource({
    "roof.dat.backup,true",
    "roof.dat.backup,false",
    "old.txt,false",
    "../moved.dat,true",
  })
  void linesAppendedJustBeforeARenameComeFirstAndOnce(String name, boolean running)
      throws IOException {
    append(file, HEADING + rows(0, 2));
    start(file);
    if (!running) {
      stop();
    }
    append(file, rows(2, 4));
    Files.move(file, data.resolve(name));
    append(file, OTHER_HEADING + rows(4, 6));
    if (running) {
      drain();
    }
    start(file);
    assertThat(node.rows).isEqualTo(read(HEADING + rows(0, 4), OTHER_HEADING + rows(4, 6)));
    assertThat(node.uploads).extracting(FeedTarget.Upload::source).containsOnly("roof.dat");
  }

  @Test
  void aWriterMayGoOnInTheRenamedOrDeletedFile() throws IOException {
    append(file, HEADING + rows(0, 2));
    start(data);
    try (var out = Files.newOutputStream(file, StandardOpenOption.APPEND)) {
      Files.delete(file);
      drain();
      out.write((rows(2, 4) + "farm,RO").getBytes(StandardCharsets.UTF_8));
    }
    drain();
    assertThat(node.rows).isEqualTo(read(HEADING + rows(0, 4)));

    nanos += Follower.GRACE_NANOS;
    drain();
    assertThat(messages).singleElement().asString().contains("from line 6 on is not stored");
    try (Stream<Path> kept = Files.list(state)) {
      assertThat(kept.filter(CheckpointFolder::isCheckpoint)).isEmpty();
    }
  }

  @Test
  void rowsAfterACopyAndTruncationKeepTheOldHeading() throws IOException {
    append(file, HEADING + rows(0, 2));
    start(file);
    append(file, rows(2, 4));
    Files.copy(file, data.resolve("roof.dat.1"));
    overwrite(file, "");
    drain();
    append(file, rows(4, 6));
    start(file);
    append(file, rows(6, 8));
    drain();
    assertThat(node.rows).isEqualTo(read(HEADING + rows(0, 8)));
    assertThat(messages).anyMatch(text -> text.contains("starts without a heading"));
  }

  @Test
  void aRotatedFileIsNotPutAgainWhenItIsCompressed() throws IOException {
    append(file, HEADING + rows(0, 2));
    start(data);
    append(data.resolve("roof.dat.1.gz"), gzip(HEADING + rows(0, 2)));
    Files.delete(file);
    append(file, HEADING + row(0, 9));
    drain();
    assertThat(node.rows).isEqualTo(read(HEADING + rows(0, 2) + row(0, 9)));
  }

  @ParameterizedTest
  @CsvSource({"0,true", "0,false", "3,true", "3,false", "-3,true"})
  void aChangeInTheMiddleIsNoticedWhateverTheNewLength(int more, boolean running)
      throws IOException {
    append(file, HEADING + rows(0, 6_000));
    start(data);
    if (!running) {
      stop();
    }
    String rewritten = HEADING + rows(0, 3_001) + row(3_001, 7) + rows(3_002, 6_000 + more);
    overwrite(file, rewritten);
    if (running) {
      drain();
    } else {
      start(data);
    }
    assertThat(ReadingDestination.latest(node.rows))
        .containsAllEntriesOf(ReadingDestination.latest(read(rewritten)));
  }

  @Test
  void aFileReplacedByALongerCopyGoesOnAtItsOffset() throws IOException {
    append(file, HEADING + rows(0, 2));
    start(data);
    append(data.resolve(".upload"), HEADING + rows(0, 4));
    Files.move(data.resolve(".upload"), file, StandardCopyOption.ATOMIC_MOVE);
    drain();
    assertThat(node.rows).isEqualTo(read(HEADING + rows(0, 4)));
  }

  @Test
  void aRefusedFileIsReportedOnceAndBlocksNothing() throws IOException {
    node.refuses = upload -> upload.source().equals("roof.dat");
    append(file, HEADING + rows(0, 2));
    append(data.resolve("yard.dat"), HEADING + rows(10, 12));
    start(data);
    append(file, rows(2, 3));
    drain();
    assertThat(node.rows).isEqualTo(read(HEADING + rows(10, 12)));
    assertThat(messages).singleElement().asString().contains("roof.dat: not stored from line 1");
    assertThat(follower.finish()).isFalse();

    node.refuses = upload -> false;
    start(data);
    assertThat(node.rows).isEqualTo(read(HEADING + rows(10, 12) + rows(0, 3)));
    assertThat(follower.finish()).isTrue();
  }

  @Test
  void aBadLineIsRejectedWithItsNumberInTheFile() throws IOException {
    append(file, HEADING + rows(0, 6_000));
    start(data);
    append(file, "farm,ROOF,never,1.5\n");
    drain();
    append(file, rows(6_000, 6_001));
    drain();
    append(file, rows(6_001, 6_002));
    drain();
    assertThat(node.rows).hasSize(6_002);
    assertThat(node.rejectedLines).containsExactly(6_002L);
  }

  @Test
  void aLongerContextIsTriedWhenTheShortOneIsRefused() throws IOException {
    append(file, HEADING + rows(0, 9_000));
    start(data);
    node.refuses = upload -> upload.contextBytes() < 200_000;
    append(file, rows(9_000, 9_001));
    drain();
    assertThat(node.rows).isEqualTo(read(HEADING + rows(0, 9_001)));
    assertThat(messages).isEmpty();
  }

  @Test
  void aBacklogGoesInPiecesBetweenWhichOtherFilesHaveTheirTurn() throws IOException {
    append(file, HEADING + rows(0, 250_000));
    append(data.resolve("yard.dat"), HEADING + row(-1, 1));
    start(data);
    assertThat(node.rows).hasSize(250_001).doesNotHaveDuplicates();
    assertThat(node.uploads)
        .extracting(FeedTarget.Upload::source)
        .containsExactly("roof.dat", "yard.dat", "roof.dat", "roof.dat");
    assertThat(node.largestBytes).isLessThan(PieceReader.PIECE_BYTES + (140 << 10));
  }

  @Test
  void aCompressedFileIsPutWholeOnceItHasSettled() throws IOException {
    byte[] packed = gzip(HEADING + rows(0, 50));
    start(data);
    append(file, Arrays.copyOf(packed, 100));
    assertThat(follower.poll()).isEqualTo(Follower.Work.WAITING);
    append(file, Arrays.copyOfRange(packed, 100, packed.length));
    drain();
    start(data);
    assertThat(node.uploads).hasSize(1);
    assertThat(node.rows).isEqualTo(read(HEADING + rows(0, 50)));
  }

  @Test
  void filteredFilesAndTheStateAreNotFollowed() throws IOException {
    state = data.resolve("offsets");
    Files.createDirectory(data.resolve("done"));
    for (String name : List.of("roof.dat", ".a", "b.part", "c.csv~", "done/d.csv")) {
      append(data.resolve(name), HEADING + rows(0, 1));
    }
    start(data);
    drain();
    assertThat(node.uploads).extracting(FeedTarget.Upload::source).containsExactly("roof.dat");
  }

  @Test
  void twoFollowersCannotShareTheirState() throws IOException {
    start(data);
    assertThatThrownBy(() -> CheckpointFolder.open(state)).hasMessageContaining("another mesohub");
  }

  @Test
  void aDamagedCheckpointRepeatsTheFile() throws IOException {
    append(file, HEADING + rows(0, 2));
    start(data);
    try (Stream<Path> kept = Files.list(state)) {
      Path checkpoint = kept.filter(CheckpointFolder::isCheckpoint).findFirst().orElseThrow();
      Files.writeString(
          checkpoint, Files.readString(checkpoint).replace("length\":", "length\":9"));
    }
    start(data);
    assertThat(messages).singleElement().asString().contains("is damaged");
    assertThat(node.rows).hasSize(4);
  }

  @Test
  void zerosThatATruncationLeavesBeforeTheRowsAreSkipped() throws IOException {
    append(file, HEADING + rows(0, 2));
    start(file);
    for (int minute = 2; minute < 10; minute += 4) {
      overwrite(file, "\0".repeat(minute << 20) + rows(minute, minute + 2));
      drain();
      start(file);
      append(file, rows(minute + 2, minute + 4));
      drain();
    }
    assertThat(node.rows).isEqualTo(read(HEADING + rows(0, 10)));
  }
}
