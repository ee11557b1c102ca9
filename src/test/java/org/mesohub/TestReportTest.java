package org.mesohub;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TestReportTest {
  private static final String PASSED = "<testcase name='passes'/>";
  private static final String SKIPPED =
      """
      <testcase name='skips'><skipped type='org.opentest4j.TestAbortedException'><![CDATA[
      org.opentest4j.TestAbortedException: Assumption failed: no memcached
        at org.mesohub.query.cache.Memcached]]></skipped></testcase>
      """;

  @TempDir Path folder;
  private final ByteArrayOutputStream printed = new ByteArrayOutputStream();

  private boolean accepts(String tests, boolean strict, String... expected) throws Exception {
    Files.writeString(
        folder.resolve("TEST-a.xml"),
        "<testsuite name='org.mesohub.cache.CacheIT' time='1.5'>" + tests + "</testsuite>");
    var report = new TestReport();
    report.read(folder);
    return report.print(new PrintStream(printed, true, UTF_8), List.of(expected), strict);
  }

  @Test
  void aSkipThatIsNotListedFailsOnlyAStrictRun() throws Exception {
    assertThat(accepts(PASSED + SKIPPED, true, "", "# no memcached", "no nginx")).isFalse();
    assertThat(printed.toString(UTF_8))
        .contains("1.5 s  cache.CacheIT", "UNEXPECTED SKIP cache.CacheIT#skips: no memcached")
        .contains("1 passed, 0 failed, 1 skipped");
    assertThat(accepts(PASSED + SKIPPED, false)).isTrue();
    assertThat(accepts(PASSED + SKIPPED, true, "no memcached")).isTrue();
  }

  @Test
  void aFailureAnErrorOrAnEmptyRunFails() throws Exception {
    assertThat(accepts(PASSED + "<testcase name='a'><failure/></testcase>", false)).isFalse();
    assertThat(accepts(PASSED + "<testcase name='a'><error/></testcase>", false)).isFalse();
    assertThat(accepts("", false)).isFalse();
  }
}
