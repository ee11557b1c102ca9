package org.mesohub;

import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import javax.xml.parsers.DocumentBuilderFactory;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;

/**
 * Summarizes the XML reports of Surefire and Failsafe: the slowest classes, every skip and every
 * failure. Its verdict is that of the test scripts.
 */
public final class TestReport {
  private static final int SLOWEST = 20;

  private record Suite(String name, double seconds) {}

  private record Skip(String test, String reason) {}

  private final List<Suite> suites = new ArrayList<>();
  private final List<Skip> skips = new ArrayList<>();
  private final List<String> failures = new ArrayList<>();
  private int passed;

  /**
   * Exits with 1 if the run is not acceptable. Unexpected skips count only where {@code CI} is set.
   *
   * @param args the list of expected skips, then the folders of the reports
   */
  public static void main(String[] args) throws Exception {
    var report = new TestReport();
    for (String folder : List.of(args).subList(1, args.length)) {
      report.read(Path.of(folder));
    }
    List<String> expected = new ArrayList<>(Files.readAllLines(Path.of(args[0])));
    if (!Files.isDirectory(SharedData.FOLDER)) {
      expected.add(SharedData.VARIABLE);
    }
    System.exit(report.print(System.out, expected, System.getenv("CI") != null) ? 0 : 1);
  }

  void read(Path folder) throws Exception {
    if (!Files.isDirectory(folder)) {
      return;
    }
    var parser = DocumentBuilderFactory.newInstance().newDocumentBuilder();
    try (var files = Files.newDirectoryStream(folder, "TEST-*.xml")) {
      for (Path file : files) {
        Element suite = parser.parse(file.toFile()).getDocumentElement();
        String name = suite.getAttribute("name").replace("org.mesohub.", "");
        suites.add(new Suite(name, Double.parseDouble(suite.getAttribute("time"))));
        NodeList tests = suite.getElementsByTagName("testcase");
        for (int i = 0; i < tests.getLength(); i++) {
          count(name, (Element) tests.item(i));
        }
      }
    }
  }

  private void count(String suite, Element test) {
    String name = suite + "#" + test.getAttribute("name");
    if (test.getElementsByTagName("failure").getLength() > 0
        || test.getElementsByTagName("error").getLength() > 0) {
      failures.add(name);
    } else if (test.getElementsByTagName("skipped").item(0) instanceof Element skipped) {
      // A failed assumption has its message in the first line of the stack trace.
      String reason = (skipped.getAttribute("message") + "\n" + skipped.getTextContent()).strip();
      skips.add(new Skip(name, reason.split("\n", 2)[0].replaceFirst(".*Assumption failed: ", "")));
    } else {
      passed++;
    }
  }

  /**
   * Prints the summary and returns whether the run is acceptable.
   *
   * @param expected parts of the reasons for which a test may skip; blank lines and comments are
   *     ignored
   * @param strict whether any other skip fails the run
   */
  boolean print(PrintStream out, List<String> expected, boolean strict) {
    out.println("Slowest test classes:");
    suites.stream()
        .sorted(Comparator.comparingDouble(Suite::seconds).reversed())
        .limit(SLOWEST)
        .forEach(suite -> out.printf(Locale.ROOT, "%7.1f s  %s%n", suite.seconds, suite.name));
    boolean unexpected = false;
    for (Skip skip : skips) {
      boolean listed =
          expected.stream()
              .anyMatch(it -> !it.isBlank() && !it.startsWith("#") && skip.reason.contains(it));
      out.printf("%s %s: %s%n", listed ? "skipped" : "UNEXPECTED SKIP", skip.test, skip.reason);
      unexpected |= !listed;
    }
    if (unexpected) {
      out.println("An unexpected skip fails CI: install what the test needs.");
    }
    failures.forEach(name -> out.println("FAILED " + name));
    out.printf("%d passed, %d failed, %d skipped%n", passed, failures.size(), skips.size());
    return passed > 0 && failures.isEmpty() && !(strict && unexpected);
  }
}
