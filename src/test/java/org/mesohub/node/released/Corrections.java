package org.mesohub.node.released;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;

/**
 * The accepted differences from a release. Each line of the file has a subject, the digest of its
 * new result, and the wrong result that was corrected, separated by tabs.
 */
final class Corrections {
  static final Path FOLDER = Path.of("src/test/resources/org/mesohub/node/released");

  private final Path file;
  private final Map<String, String> digests = new HashMap<>();

  Corrections(Path file) throws IOException {
    this.file = file;
    for (String line : Files.readAllLines(file)) {
      if (!line.isBlank() && !line.startsWith("#")) {
        String[] fields = line.strip().split("\t");
        assertThat(fields).as("%s needs a subject, a digest and a reason", file).hasSize(3);
        assertThat(digests.put(fields[0], fields[1])).as("%s repeats %s", file, line).isNull();
      }
    }
  }

  /** Fails unless a result is the released one, or the one that the subject's line accepts. */
  void check(String subject, String released, String actual) {
    if (actual.equals(released)) {
      assertThat(digests.get(subject))
          .as("%s is as released: remove its line from %s", subject, file)
          .isNull();
    } else if (!Digest.of(actual).equals(digests.get(subject))) {
      assertThat(actual)
          .as(
              "%s has changed. If that corrects a wrong result, write in %s:%n%s\t%s\tWHAT WAS WRONG%n",
              subject, file, subject, Digest.of(actual))
          .isEqualTo(released);
    }
  }

  /** Fails if a line has a subject that is not checked. */
  void checkSubjects(Collection<String> subjects) {
    assertThat(digests.keySet()).as("subjects of %s", file).isSubsetOf(subjects);
  }
}
