package org.mesohub;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * An oracle that uses a class of the product shares its mistakes. An oracle is a class in a package
 * {@code oracle}, or one with {@code Oracle} in its name that is neither a test nor an adapter. Of
 * this project it may use only other oracles, so that no helper leads back to the product.
 */
@Tag("long")
class OracleIndependenceTest {
  private static final Path TESTS = Path.of("src/test/java");
  private static final Pattern ORACLE =
      Pattern.compile(".*\\.oracle\\.\\w+|.*\\.\\w*Oracle\\w*(?<!Test|IT|Adapter)");
  private static final Pattern IMPORT =
      Pattern.compile("import (?:static )?(org\\.mesohub\\.[a-z0-9.]*[A-Z]\\w*)");

  @Test
  void oraclesUseNoClassOfTheProduct() throws Exception {
    List<String> oracles = oracles();
    assertThat(oracles)
        .contains(
            "org.mesohub.node.model.oracle.Station",
            "org.mesohub.node.OracleWorld",
            "org.mesohub.storage.scan.oracle.Review");
    for (String oracle : oracles) {
      assertThat(forbiddenUses(oracle)).as(oracle).isEmpty();
    }
  }

  @Test
  void anAdapterWouldBreakTheRule() throws Exception {
    assertThat(forbiddenUses("org.mesohub.storage.scan.OracleAdapter"))
        .contains(
            "org.mesohub.observation.station.Change", // imported
            "org.mesohub.storage.scan.Query", // of the same package
            "org.mesohub.storage.scan.World") // a helper of tests
        .doesNotContain("org.mesohub.storage.scan.oracle.QueryOracle");
  }

  private static List<String> oracles() throws IOException {
    try (Stream<Path> files = Files.walk(TESTS)) {
      return files
          .map(file -> TESTS.relativize(file).toString())
          .filter(name -> name.endsWith(".java"))
          .map(name -> name.replace(".java", "").replace(File.separatorChar, '.'))
          .filter(ORACLE.asMatchPredicate())
          .toList();
    }
  }

  /** The imports count too, because the compiler inlines constants. */
  private static Set<String> forbiddenUses(String className) throws Exception {
    var used = new TreeSet<String>();
    List<URL> nest =
        Stream.of(Class.forName(className).getNestMembers())
            .map(type -> type.getResource("/" + type.getName().replace('.', '/') + ".class"))
            .toList();
    for (JavaClass member : new ClassFileImporter().importUrls(nest)) {
      member.getDirectDependenciesFromSelf().stream()
          .map(dependency -> dependency.getTargetClass().getBaseComponentType().getName())
          .forEach(name -> used.add(name.replaceFirst("\\$.*", "")));
    }
    String source = Files.readString(TESTS.resolve(className.replace('.', '/') + ".java"));
    IMPORT.matcher(source).results().forEach(found -> used.add(found.group(1)));
    used.removeIf(name -> !name.startsWith("org.mesohub.") || ORACLE.matcher(name).matches());
    return used;
  }
}
