package org.mesohub.http.pages;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.node.ClientPrograms;

/** Runs the tests in {@code src/test/pages} with {@code node --test}, beside the served scripts. */
class PageScriptsTest {
  @Test
  void the_tests_of_the_scripts_pass(@TempDir Path folder) throws IOException {
    Optional<Path> node = ClientPrograms.onPath("node");
    assumeTrue(node.isPresent(), "Node.js is not installed");
    Files.writeString(folder.resolve("package.json"), "{\"type\": \"module\"}");
    var command = new ArrayList<>(List.of(node.get().toString(), "--test"));
    try (Stream<Path> tests = Files.list(Path.of("src/test/pages"))) {
      for (Path test : tests.sorted().toList()) {
        command.add(Files.copy(test, folder.resolve(test.getFileName())).toString());
        for (String script : AssetSources.references("", Files.readString(test))) {
          writeWithImports(script, folder);
        }
      }
    }
    assertThat(ClientPrograms.run(folder, command.toArray(String[]::new)))
        .containsPattern(" pass [1-9]");
  }

  private static void writeWithImports(String script, Path folder) throws IOException {
    for (String name : AssetSources.imports(script)) {
      Path file = folder.resolve(name);
      Files.createDirectories(file.getParent());
      Files.writeString(file, AssetSources.text(name));
    }
  }
}
