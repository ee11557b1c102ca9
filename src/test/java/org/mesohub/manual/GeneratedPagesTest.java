package org.mesohub.manual;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares the generated pages of the manual with their sources, or rewrites them. */
@Tag("long")
class GeneratedPagesTest {
  private static final String REWRITE =
      "mvn -q -Pfast test -Dtest=GeneratedPagesTest -Ddocs.write=true";

  @Test
  void commands() throws IOException {
    check("commands", "the commands' help", CommandsPage.text());
  }

  @Test
  void configuration(@TempDir Path folder) throws Exception {
    check("configuration", "conf/node.yaml", ConfigurationPage.text(folder));
  }

  @Test
  void metrics() throws IOException {
    check("metrics", "metrics.tsv, metric-labels.txt and alerts.yml", MetricsPage.text());
  }

  @Test
  void variables() throws IOException {
    check("variables", "variables.tsv, CommonNames, Derived and Units", VariablesPage.text());
  }

  @Test
  void profiles() throws IOException {
    check("profiles", "readers.tsv and the profiles' *.map files", ProfilesPage.text());
  }

  @Test
  void heap() throws IOException {
    check("heap", "HeapPlan", HeapPage.text());
  }

  private static void check(String name, String source, String text) throws IOException {
    Path page = Path.of("docs/reference", name + ".md");
    String expected =
        "<!-- generated from %s; rewrite with: %s -->\n%s\n"
            .formatted(source, REWRITE, text.strip());
    if (Boolean.getBoolean("docs.write")) {
      Files.writeString(page, expected);
    }
    assertThat(page)
        .as("%s is stale; run: %s", page, REWRITE)
        .usingCharset(UTF_8)
        .hasContent(expected);
  }
}
