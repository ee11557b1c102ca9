package org.mesohub.cli.write;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonObject;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.dhatim.fastexcel.Workbook;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.cli.Cli;
import org.mesohub.cli.Console;
import org.mesohub.node.NodeFixture;

/** The questions of a put, on a terminal and in scripts. Each test has its own network. */
class PutQuestionsIT {
  private static final String UNCLEAR = "Date,Wind\n01/02/2024 10:00,5\n01/02/2024 11:00,7\n";
  private static final String RAIN =
      "time,Rain (mm),RH (%)\n2024-02-01 10:00,3,80\n2024-02-01 11:00,1,70\n";
  private static final String LIKELY =
      "station,time,Temp (degC),rh_xyz\nA,2024-02-01T10:00Z,4,81\nA,2024-02-01T11:00Z,5,64\n";

  @TempDir static Path data;
  private static NodeFixture node;
  @TempDir Path folder;
  private final Map<String, String> environment =
      new HashMap<>(Map.of("MESOHUB_NODE", "127.0.0.1:" + node.port()));

  private record Run(int code, String out, String err) {}

  @BeforeAll
  static void start() {
    node = new NodeFixture(data);
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  @Test
  void aTerminalAsksOnceForEqualHeadingsButForEachStation() throws IOException {
    write("a.csv", UNCLEAR);
    write("b.csv", UNCLEAR.replace("01/02", "03/02"));

    Run put =
        terminal("A\nn\n1\nMars\n+01:00\nparsec\nkm/h\n2 Cel\n\nB\nn\n", "put @ --network once");

    assertThat(put.code).as(put.err).isZero();
    assertThat(put.err)
        .contains(
            "'Mars' is not a zone",
            "'parsec' is no known unit",
            "'Cel' is no unit of Wind speed, km/h")
        .containsOnlyOnce("Wind: 5 | 7");
    assertThat(rows("once"))
        .contains("wind_speed[km/h]", "A,2024-02-01T09:00:00Z,5", "B,2024-02-03T10:00:00Z,7");
  }

  @Test
  void anAnswerThatDiffersIsShownBeforeAnythingIsStored() throws IOException {
    String put = "put @a.csv --network changed --station A";
    String table = "time,Temp\n2024-01-14 10:00,36.9\n2024-01-14 11:00,37.4\n";
    write("a.csv", table);
    script(put + " --zone -06:00 --column Temp=air_temperature[degF]");
    write("a.csv", table.replace("-01-", "-07-"));
    String changed = put + " --zone America/Chicago --units metric";

    Run declined = terminal("\n", changed);

    assertThat(declined.code).isNotZero();
    assertThat(declined.err)
        .containsPattern("--zone +-06:00 +America/Chicago")
        .containsPattern("Temp +Temperature, °F +Temperature, °C");
    assertThat(rows("changed")).doesNotContain("2024-07");
    assertThat(terminal("y\nn\n", changed).code).isZero();
    assertThat(rows("changed")).contains("2024-07-14T15:00:00Z");

    write("a.csv", table.replace("-01-", "-02-"));
    Run same = terminal("", put + " --zone Etc/GMT+6 --units english");
    assertThat(same.code).as(same.err).isZero();
  }

  @Test
  void aStationRemembersWhichProfileHasItsUnits() throws IOException {
    String put = "put @a.txt --network davis --station A";
    String export =
        """
        \t\tTemp\tHi\tLow\tOut\tHi\t
        Date\tTime\tOut\tTemp\tTemp\tHum\tSpeed\tRain
        1/14/2024\t10:00\t36.9\t37.0\t36.1\t80\t9.0\t2
        1/14/2024\t11:00\t37.4\t37.5\t36.8\t78\t7.0\t1
        """;
    write("a.txt", export);
    script(put + " --zone UTC --format weatherlink-us --column $8=precipitation[mm]*0.2");
    write("a.txt", export.replace("1/14", "2/14"));

    Run next = terminal("", put);

    assertThat(next.code).as(next.err).isZero();
    assertThat(script("sensors list davis/A").out).contains("Temp Out", "Rain").doesNotContain("$");
    assertThat(rows("davis").lines().filter(row -> row.contains("T10:00")))
        .hasSize(2)
        .allMatch(row -> row.contains(",0.4"));
    assertThat(script(put.replace("station A", "station B")).err).contains("does not state its");
    write("a.txt", export.replace("1/14", "3/14"));
    assertThat(terminal("n\n", put + " --format weatherlink-kmh --zone UTC").err)
        .containsPattern("Temp Out +Temperature, °F +Temperature, °C");
    assertThat(rows("davis")).doesNotContain("2024-03");
  }

  @Test
  void aColumnWithoutAHeadingTakesATypedVariable() throws IOException {
    write("a.csv", "2024-02-01 10:00,9.4\n2024-02-01 11:00,8.7\n2024-02-01 12:00,8.1\n");

    Run put =
        terminal(
            "rain[mm]\nair_temperature[Cel]\n\n",
            "put @a.csv --network bare --station A --zone UTC");

    assertThat(put.err).contains("precipitation_amount (rain per row)");
    assertThat(rows("bare")).as(put.err).contains("air_temperature[Cel]", "T11:00:00Z,8.7");
  }

  @Test
  void theEndOfInputAtAQuestionStoresNothing() throws IOException {
    write("a.csv", LIKELY);

    Run put = terminal("", "put @a.csv --network ended");

    assertThat(put.code).isNotZero();
    assertThat(put.err).contains("input ended at a question");
    assertThat(rows("ended")).doesNotContain("2024");
  }

  @Test
  void oneLookServesAWholeSeries() throws IOException {
    for (int i = 0; i < 33; i++) {
      write(i + ".csv", LIKELY.replace("A,", "S" + i + ","));
    }

    Run put = terminal("4 humidity\n\n", "put @ --network series");

    assertThat(put.code).as(put.err).isZero();
    assertThat(rows("series")).contains("RELH").doesNotContain("rh_xyz").hasLineCount(67);
  }

  @Test
  void standardInputAndJsonGetNoPrompt() throws IOException {
    write("a.csv", UNCLEAR);

    assertThat(terminal(LIKELY, "put - --network piped").err).contains("warning", "--accept");
    Run json = terminal("A\n", "put @a.csv --json");
    assertThat(json.code).isEqualTo(script("put @a.csv").code).isNotZero();
    assertThat(json.out).as("scripts take an object for a stored file").isEmpty();
  }

  @Test
  void httpGivesQuestionsAsDataAndAcceptsThem() throws Exception {
    String counted = putsMetric();
    HttpResponse<String> refused = post("network=http", UNCLEAR);
    assertThat(putsMetric()).isEqualTo(counted);
    assertThat(refused.statusCode()).isEqualTo(400);
    assertThat(new JsonObject(refused.body()).fieldNames()).containsExactly("error", "questions");
    JsonObject question =
        new JsonObject(post("network=http&dry-run", LIKELY).body())
            .getJsonArray("questions")
            .getJsonObject(0);
    assertThat(question.getString("proposal")).startsWith("relative_humidity").endsWith("= rh_xyz");

    assertThat(post("network=http&accept=true", LIKELY).body())
        .contains("accepted: ", "\"questions\":[]");
    assertThat(rows("http")).contains("RELH");
  }

  @Test
  void eachTableOfAnArchiveGetsItsOwnProposals() throws IOException {
    try (var zip = new ZipOutputStream(Files.newOutputStream(folder.resolve("a.zip")))) {
      zip.putNextEntry(new ZipEntry("a.csv"));
      zip.write(LIKELY.getBytes(UTF_8));
      zip.putNextEntry(new ZipEntry("b.csv"));
      zip.write(LIKELY.replace("A,", "B,").replace("rh_xyz", "rh_abc").getBytes(UTF_8));
    }

    assertThat(script("put @a.zip --network zip --accept").err).contains("= rh_xyz", "= rh_abc");
    assertThat(rows("zip")).contains("RELH").doesNotContain("xyz", "abc").hasLineCount(5);
  }

  @Test
  void replacingAReadingSparesAnEarlierFileOfTheSameName() throws IOException {
    String put = "put @a.csv --network again --station ";
    write("a.csv", RAIN.replace("-02-", "-01-"));
    script(put + "A --zone UTC");
    write("a.csv", RAIN);
    script(put + "A --zone UTC");
    assertThat(script(put + "A --zone UTC").err).doesNotContain("stored before");

    terminal("y\n", put + "A --zone +01:00");
    terminal("y\n", put + "B --zone +01:00");

    assertThat(rows("again").lines().skip(1).map(row -> row.substring(0, 21)))
        .containsExactlyInAnyOrder(
            "again,A,2024-01-01T10",
            "again,A,2024-01-01T11",
            "again,B,2024-02-01T09",
            "again,B,2024-02-01T10");
  }

  @Test
  void theCommandInTheWarningRemovesTheFirstReading() throws IOException {
    write("a.csv", RAIN);
    write("a.map", "columns : detected\nignore : Rain (mm)");
    String put = "put @a.csv --network script --station A --zone UTC";
    script(put);

    String warning = script(put + " --mapping @a.map").err;
    assertThat(script(warning.replaceFirst("(?s).*run 'mesohub (.*?)'.*", "$1")).code).isZero();

    assertThat(script(put + " --mapping @a.map").err).doesNotContain("stored before");
    assertThat(rows("script")).contains(",80", ",70").doesNotContain(",3", ",1");
  }

  @Test
  void aReplacedSourceHasNoOtherReading() throws IOException {
    write("a.csv", RAIN);
    String put = "put @a.csv --network replaced --zone UTC --station ";
    script(put + "A");
    script(put + "B");
    script(put + "B --replace");

    assertThat(script(put + "B").err).doesNotContain("stored before");
  }

  @Test
  void aPutThatReplacedItsSourceIsNotReverted() throws IOException {
    write("a.csv", RAIN);
    String put = "put @a.csv --network twice --source twice --zone UTC --station ";
    script(put + "A");
    script(put + "B --replace");

    assertThat(terminal("y\n", put + "C").err).contains("stored before", "--replace");
    assertThat(rows("twice")).doesNotContain("twice,A");
  }

  @Test
  void allPutsOfAGrownFileAreReplaced() throws IOException {
    String put = "put @a.csv --network grown --station A --zone ";
    var text =
        new StringBuilder("time,Rain (mm),RH (%)\n2024-02-01 08:00,3,\n2024-02-01 09:00,0,\n");
    for (int hour = 10; hour < 20; hour++) {
      text.append("2024-02-01 %d:00,%d,%s\n".formatted(hour, hour % 2, hour < 15 ? "" : "70"));
      write("a.csv", text.toString());
      assertThat(script(put + "UTC").err).doesNotContain("stored before");
    }
    write("a.csv", text + "2024-02-01 20:00,2,70\n");

    Run replaced = terminal("y\ny\n", put + "+05:30");

    assertThat(replaced.code).as(replaced.err).isZero();
    assertThat(rows("grown")).doesNotContain(":00:00Z").hasLineCount(14);
  }

  @Test
  void nothingIsRevertedIfTheFileIsRotatedAtThePrompt() throws IOException {
    write("a.csv", RAIN);
    write("a.map", "columns : detected\nignore : Rain (mm)");
    String put = "put @a.csv --network rotated --station A --zone UTC";
    script(put);
    var typed =
        new FilterInputStream(new ByteArrayInputStream("y\nyes\n".getBytes(UTF_8))) {
          @Override
          public int read() throws IOException {
            if (available() <= "yes\n".length()) { // the first answer confirms the change
              write("a.csv", RAIN.replace("-02-", "-03-"));
            }
            return super.read();
          }
        };

    assertThat(run(true, typed, put + " --quiet --mapping @a.map").err).contains("incomplete");
    assertThat(rows("rotated")).contains("2024-02-01T10");
  }

  @Test
  void aFollowedFileKeepsItsAcceptedColumns() throws IOException {
    String watch = "watch @a.csv --follow --once --state @state --network followed";
    write("a.csv", LIKELY);
    assertThat(script(watch + " --accept").err).contains("put --accept --remember");
    script("put @a.csv --network followed --accept --remember");
    script(watch);
    write("a.csv", LIKELY + "A,2024-02-01T12:00Z,6,50\n");
    script(watch);

    assertThat(rows("followed")).contains("RELH").doesNotContain("xyz").hasLineCount(4);
    write("own.map", "columns : detected\nrh_xyz[] = rh_xyz\n");
    assertThat(script("put @a.csv --network followed --mapping @own.map").err)
        .contains("stored before", "--replace");
  }

  @Test
  void aSeriesAndAWatchedFolderAcceptProposalsOfTablesAndSheets() throws IOException {
    for (int i = 0; i < 32; i++) {
      write(i + ".csv", LIKELY.replace("A,", "S" + i + ","));
    }
    try (var out = Files.newOutputStream(folder.resolve("a.xlsx"));
        var book = new Workbook(out, "test", "1.0")) {
      for (String name : List.of("X", "Y")) {
        var sheet = book.newWorksheet(name);
        String[] cells = LIKELY.replace("A,", name + ",").split("[,\n]", -1);
        for (int i = 0; i < cells.length - 1; i++) {
          sheet.value(i / 4, i % 4, cells[i]);
        }
      }
    }

    for (String command : List.of("put", "watch --once --interval 10ms")) {
      String network = command.substring(0, 3);
      Run done = script(command + " @ --accept --network " + network);
      assertThat(rows(network))
          .as(done.err)
          .contains("RELH")
          .doesNotContain("xyz")
          .hasLineCount(69);
    }
  }

  @Test
  void aSavedMappingReadsTheFileAsTheAnswersDid() throws IOException {
    write("a.csv", LIKELY);
    Run saved = script("put @a.csv --network saved --accept --dry-run --save-mapping @a.map");
    assertThat(saved.code).as(saved.err).isZero();

    assertThat(script("put @a.csv --network saved --mapping @a.map").out).startsWith("2 stored");
    assertThat(script("put @a.csv --network saved --accept").out).contains("2 unchanged");
  }

  @Test
  void aTerminalAsksBeforeReplacingWhatMayBeAnotherFile() throws IOException {
    write("both.csv", RAIN);
    String put = "put @both.csv --zone UTC --station A --network ";
    script(put + "far");
    script(put + "near");
    write("both.csv", RAIN.replace("-02-", "-03-"));
    String replace = put + "near --replace";

    for (String typed : List.of("", "n\n")) {
      Run declined = terminal(typed, replace);
      assertThat(declined.code).isNotZero();
      assertThat(declined.err).contains("far/A, near/A", "nothing was stored or removed");
      assertThat(rows("near")).contains("2024-02").doesNotContain("2024-03");
    }

    Run confirmed = terminal("y\n", replace);
    assertThat(confirmed.code).as(confirmed.err).isZero();
    assertThat(rows("near")).contains("2024-03").doesNotContain("2024-02");
    assertThat(rows("far")).doesNotContain("2024");
  }

  @Test
  void aTerminalReplacesTheSameFileUnasked() throws IOException {
    write("alone.csv", RAIN);
    String put = "put @alone.csv --zone UTC --network alone --station ";
    script(put + "A");

    Run replaced = terminal("\n", put + "B --replace");

    assertThat(replaced.code).as(replaced.err).isZero();
    assertThat(rows("alone")).contains("alone,B").doesNotContain("alone,A");
  }

  @Test
  void aReadingIsReplacedAfterItsNetworkWasRenamed() throws IOException {
    write("a.csv", RAIN);
    script("put @a.csv --network before --station A --zone +05:30");
    Run renamed = script("network rename before after");
    assertThat(renamed.code).as(renamed.err).isZero();

    terminal("y\ny\n", "put @a.csv --network after --station A --zone UTC");

    assertThat(rows("after")).doesNotContain(":30:").hasLineCount(3);
  }

  @Test
  void aFileWhoseValuesRuleOutAnAssumedUnitIsRefused() throws IOException {
    String heading = "station,time,Temp\n";
    String cold = "A,2024-02-01T10:00Z,21\nA,2024-02-01T11:00Z,25\n";
    var warm = new StringBuilder();
    for (int hour = 10; hour < 24; hour++) {
      warm.append("A,2024-07-01T%d:00Z,%d\n".formatted(hour, 60 + hour));
    }
    write("a.csv", heading + cold);
    write("b.csv", heading + warm);
    Run put = script("put @ --network seasons --accept");
    assertThat(put.err)
        .contains("the record of earlier files does not fit", "air_temperature[?] = Temp");
    assertThat(rows("seasons")).contains("2024-02-01").doesNotContain("2024-07");
  }

  @Test
  void aRefusalOfAFollowedFileMentionsItsStoredLines() throws IOException {
    String watch = "watch @a.csv --follow --once --state @state --network stopped";
    var text = new StringBuilder("station,time,Rain (mm)\nA,2024-01-31T23:00Z,0\n");
    write("a.csv", text.toString());
    script(watch);
    for (int i = 0; i < 240; i++) {
      text.append("A,2024-02-%02dT%02d:00Z,%d\n".formatted(1 + i / 24, i % 24, i % 24 / 5));
    }
    write("a.csv", text.toString());

    assertThat(script(watch).err).contains("The earlier lines stay as they were read");
  }

  @Test
  void aCounterOnRowsWithAmountsIsReported() throws IOException {
    String put = "put @a.csv --network heading --station A --zone UTC";
    String rising = RAIN.replace(",1,", ",4,");
    write("a.csv", rising);
    script(put);
    write("a.csv", rising.replace("Rain", "Daily Rain"));

    assertThat(script(put).err).contains("still count in totals");
    assertThat(script(put.replace(" A ", " B ")).err).doesNotContain("still count");
  }

  @Test
  void acceptingNamesTheColumnOfEarlierRows() throws IOException {
    String june =
        "time,Temp (C),rh,Wind (m/s),Rain\n2024-06-01T10:00Z,14,80,2,0.4\n2024-06-01T11:00Z,15,70,3,0.2\n";
    String options = " --network split --station A";
    write("june.csv", june);
    write("july.csv", june.replace("-06-", "-07-"));
    write("may.csv", june.replace("-06-", "-05-"));
    script("put @june.csv" + options);

    assertThat(script("put @july.csv --accept" + options).err).contains("stay under 'Rain");
    script("put @june.csv --accept" + options);
    assertThat(script("put @may.csv --accept" + options).err).doesNotContain("stay under");
  }

  @Test
  void aTokenThatCannotRevertGetsNoOffer() throws IOException {
    write("a.csv", RAIN);
    try (var guarded = new NodeFixture(folder.resolve("data"))) {
      environment.put("MESOHUB_NODE", "127.0.0.1:" + guarded.port());
      environment.put(
          "MESOHUB_TOKEN", script("token create ops --rights read,put,delete,admin").out.strip());
      environment.put("MESOHUB_TOKEN", script("token create feed --rights read,put").out.strip());
      script("put @a.csv --zone UTC --station A");

      Run put = terminal("y\n", "put @a.csv --zone UTC --station B");

      assertThat(put.err)
          .contains("cannot be reverted", "equal files")
          .doesNotContain("now?", "incomplete");
      assertThat(put.code).isZero();
    }
  }

  @Test
  void anotherReadingOfAnEditedAndRenamedFileIsReported() throws IOException {
    String options = " --network edited --station A --zone UTC";
    String mapped = options + " --mapping @a.map";
    String warning = "these headings were read";
    write("a.csv", RAIN);
    write("b.csv", RAIN.replace(",80", ",81"));
    write("gap.csv", RAIN.replace(",80", ",").replace(",70", ","));
    write("later.csv", RAIN.replace("-02-", "-03-"));
    write("a.map", "columns : detected\nlevel[mm] = Rain (mm)");
    write("zone.map", "columns : detected\nzone : +00:30");
    script("put @a.csv" + options);

    for (String ordinary :
        List.of(
            "b.csv" + options,
            "gap.csv" + options,
            "later.csv" + mapped,
            "b.csv" + mapped.replace(" A ", " B "),
            "b.csv" + mapped.replace("edited", "apart"))) {
      Run put = script("put --dry-run @" + ordinary);
      assertThat(put.code).as(put.err).isZero();
      assertThat(put.err).as(ordinary).doesNotContain(warning);
    }
    for (String zone : List.of("--zone +00:30", "--mapping @zone.map")) {
      assertThat(script("put @b.csv --dry-run" + options.replace("--zone UTC", zone)).err)
          .as(zone)
          .contains(warning);
    }
    String told = script("put @b.csv" + mapped).err;
    assertThat(told).contains(warning, "'a.csv'");

    script(told.replaceFirst("(?s).*run 'mesohub (revert.*?)'.*", "$1 --yes"));
    assertThat(script("put @b.csv" + mapped).err).doesNotContain(warning);
    assertThat(rows("edited")).contains("RELH,level[mm]", ",81,3").doesNotContain(",3,3");
  }

  private void write(String name, String text) throws IOException {
    Files.writeString(folder.resolve(name), text);
  }

  private String rows(String network) {
    return script("get --format csv --network " + network).out;
  }

  private Run script(String command) {
    return run(false, InputStream.nullInputStream(), command);
  }

  private Run terminal(String typed, String command) {
    return run(true, new ByteArrayInputStream(typed.getBytes(UTF_8)), command + " --quiet");
  }

  /** In the command, {@code @} stands for the test's folder. */
  private Run run(boolean terminal, InputStream typed, String command) {
    var out = new ByteArrayOutputStream();
    var err = new ByteArrayOutputStream();
    var console =
        new Console(
            typed,
            out,
            new PrintStream(err, true, UTF_8),
            terminal,
            terminal,
            terminal,
            environment);
    int code = Cli.run(command.replace("@", folder + "/").split(" "), console);
    return new Run(code, out.toString(UTF_8), err.toString(UTF_8));
  }

  private static String putsMetric() throws IOException {
    try (var in = URI.create("http://127.0.0.1:" + node.port() + "/metrics").toURL().openStream()) {
      return new String(in.readAllBytes(), UTF_8)
          .lines()
          .filter(line -> line.startsWith("mesohub_puts_total"))
          .findFirst()
          .orElseThrow();
    }
  }

  private static HttpResponse<String> post(String query, String body) throws Exception {
    var url = URI.create("http://127.0.0.1:" + node.port() + "/observations?" + query);
    return HttpClient.newHttpClient()
        .send(
            HttpRequest.newBuilder(url).POST(HttpRequest.BodyPublishers.ofString(body)).build(),
            HttpResponse.BodyHandlers.ofString());
  }
}
