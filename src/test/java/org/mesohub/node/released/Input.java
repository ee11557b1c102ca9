package org.mesohub.node.released;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.URLEncoder;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.mesohub.SharedData;
import org.mesohub.node.HttpProbe;
import org.mesohub.node.HttpProbe.Reply;
import org.mesohub.node.NodeFixture;
import org.mesohub.node.RecoveryRig;

/**
 * A file that a user might put.
 *
 * @param name its root, then its path below that; then " --accept" if every put accepts proposals
 */
record Input(String name) {
  /** The time of all puts. Reports without a year, and two-digit years, depend on it. */
  static final Instant NOW = Instant.parse("2027-01-01T00:00:00Z");

  private static final String FIXTURES = "fixtures";

  private static final Map<String, Path> ROOTS =
      Map.of(
          FIXTURES,
          Path.of("src/test/resources/org/mesohub/format"),
          "data",
          SharedData.FOLDER,
          "cases",
          SharedData.FOLDER.resolveSibling("cases"));

  private static final Pattern NO_INPUT = Pattern.compile(".*\\.(md|py|map)|data/licences/.*");

  /** The order in which a user would answer refusals. A put refuses options that it cannot use. */
  private static final List<String> ANSWERS =
      List.of("", "zone=UTC", "station=X", "station=X&zone=UTC");

  /** Answers that only a user who knows the file can give. */
  private static final Map<String, String> KNOWN =
      Map.of(
          "cases/files/08-hobo-year-first.csv", "time-format=yy.MM.dd%20HH:mm:ss",
          "cases/input/excel-us.csv", "time-format=M/d/yyyy%20H:mm",
          "data/official/jfk_ghcn_daily_1990.csv.xz", "format=ghcnd-cdo-standard");

  private static final String MAPPING = "mapping";
  private static final String ACCEPT = "accept=true";
  private static final String ACCEPTING = " --accept";

  static List<Input> all() throws IOException {
    var names = new ArrayList<String>();
    for (var root : ROOTS.entrySet()) {
      try (Stream<Path> files = Files.walk(root.getValue())) {
        files
            .filter(Files::isRegularFile)
            .forEach(file -> names.add(root.getKey() + "/" + root.getValue().relativize(file)));
      }
    }
    return names.stream()
        .filter(NO_INPUT.asMatchPredicate().negate())
        .sorted()
        .map(Input::new)
        .toList();
  }

  Input accepting() {
    return new Input(name + ACCEPTING);
  }

  /** Skips the test if the file is a real one and absent. */
  Path path() {
    String[] parts = name.replace(ACCEPTING, "").split("/", 2);
    Path path = ROOTS.get(parts[0]).resolve(parts[1]);
    return parts[0].equals(FIXTURES) ? path : SharedData.file(path.toString());
  }

  /** Puts the file into a new store below a folder, with the first options that it accepts. */
  Optional<Reading> readByNewStore(Release release, Path folder) throws IOException {
    Path data = Files.createTempDirectory(folder, "data");
    Optional<Reading> reading = release.withNode(data, NOW, this::read);
    RecoveryRig.remove(data);
    return reading;
  }

  private Optional<Reading> read(NodeFixture node) throws IOException {
    var http = new HttpProbe(node.port());
    for (String options : optionsToTry()) {
      if (put(http, options)) {
        return Optional.of(new Reading(options, Content.of(node)));
      }
    }
    return Optional.empty();
  }

  private List<String> optionsToTry() {
    var first = new ArrayList<String>();
    if (mapping().isPresent()) {
      ANSWERS.forEach(answers -> first.add(join(answers, MAPPING)));
    }
    if (KNOWN.containsKey(name)) {
      ANSWERS.forEach(answers -> first.add(join(answers, KNOWN.get(name))));
    }
    first.addAll(ANSWERS);
    Stream<String> accepted = first.stream().map(options -> join(options, ACCEPT));
    return (name.endsWith(ACCEPTING) ? accepted : Stream.concat(first.stream(), accepted)).toList();
  }

  static String join(String options, String more) {
    return options.isEmpty() ? more : options + "&" + more;
  }

  /** The mapping beside the file that is named as the file, its first words or its folder. */
  private Optional<Path> mapping() {
    Path folder = path().getParent();
    String file = path().getFileName().toString();
    return Stream.of(
            file.replaceFirst("\\.[^.]*$", ""),
            file.replaceFirst("-[^-]*-[^-]*\\.[^.]*$", ""),
            file.replaceFirst("-.*", ""),
            folder.getFileName().toString())
        .map(stem -> folder.resolve(stem + ".map"))
        .filter(Files::exists)
        .findFirst();
  }

  /** Returns whether the node stored the file, and false if it refused it. */
  boolean put(HttpProbe http, String options) throws IOException {
    String query = options;
    if (options.contains(MAPPING)) {
      String text = Files.readString(mapping().orElseThrow());
      query = options.replace(MAPPING, MAPPING + "=" + encode(text));
    }
    String url = "/observations/" + encode(path().getFileName().toString()) + "?" + query;
    Reply reply = http.send(http.request(url).PUT(HttpRequest.BodyPublishers.ofFile(path())));
    if (reply.status() == 400 || reply.status() == 413) {
      return false;
    }
    reply.expect(200);
    return true;
  }

  private static String encode(String text) {
    return URLEncoder.encode(text, UTF_8).replace("+", "%20");
  }

  @Override
  public String toString() {
    return name;
  }
}
