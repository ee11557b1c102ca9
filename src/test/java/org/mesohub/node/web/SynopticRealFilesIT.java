package org.mesohub.node.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.SharedData;
import org.mesohub.node.ClientPrograms;
import org.mesohub.node.Federation;
import org.mesohub.node.NodeFixture;

/** SynopticPy and MesoPy read real files from two clusters, of which one then fails. */
@Tag("long")
@Tag("slow")
class SynopticRealFilesIT {
  private static final Path DATA = SharedData.FOLDER;

  @TempDir Path folder;

  @Test
  void clientsSeeTheValuesOfTheFilesOrAnError() throws Exception {
    assumeTrue(Files.isDirectory(DATA), "no real files; set MESOHUB_SHARED_DATA to their folder");
    try (var clusters = new Federation(folder, List.of("a", "b"))) {
      NodeFixture a = clusters.start("a", "", clusters.peer("b"));
      NodeFixture b = clusters.start("b", "", clusters.peer("a"));
      a.put(Files.readAllBytes(DATA.resolve("1.mesowest.out.gz")));
      b.put(Files.readAllBytes(DATA.resolve("madis_20050621_0800.gz")));
      b.put(Files.readAllBytes(DATA.resolve("iem_asos.tsv")));
      clusters.settle();
      check(a, "values");
      clusters.stop("b");
      check(a, "outage");
    }
  }

  private void check(NodeFixture node, String phase) throws Exception {
    String base = "http://127.0.0.1:" + node.port();
    assertThat(
            ClientPrograms.python(
                folder, "synoptic", "check_synoptic_files.py", base, DATA.toString(), phase))
        .contains(phase + " checked");
  }
}
