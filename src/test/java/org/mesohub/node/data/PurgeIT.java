package org.mesohub.node.data;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.api.config.ConfigFile;
import org.mesohub.node.DamageableNode;
import org.mesohub.node.DamageableNode.Run;

class PurgeIT {
  private static final String CONFIG =
      """
      data: '%s'
      listen: '127.0.0.1:0'
      objects: {keepSources: true}
      security:
        anonymous: [read]
        tokens:
          - {principal: ops, token: ops-token, rights: [read, put, delete, admin]}
          - {principal: feed, token: feed-token, rights: [read, put, delete]}
      """;
  private static final String HEADER = "network,station,time,TMPF\n";

  @TempDir Path folder;

  private static Run run(DamageableNode at, String command) {
    return at.cli(Stream.of(command.split(" ")).toArray());
  }

  private void put(DamageableNode at, String rows) throws Exception {
    Path file = Files.writeString(folder.resolve("in.csv"), HEADER + rows);
    at.cli("put", file, "--token=feed-token").expect(0);
  }

  @Test
  void a_purge_needs_admin_and_erases_rows_that_were_deleted_before() throws Exception {
    String config = CONFIG.formatted(folder.resolve("data"));
    try (var at = new DamageableNode(ConfigFile.parse("node.yaml", config, folder))) {
      put(at, "n,A,2024-01-01T00:00:00Z,71.25\nn,B,2024-01-01T00:00:00Z,51.25\n");
      put(at, "n,A,2024-01-01T00:00:00Z,72.25\nn,B,2024-01-01T00:00:00Z,52.25\n");
      String history = "get --history --deletions --from=2024-01-01 --to=2024-01-02";
      assertThat(run(at, "delete --purge -s B --yes --token=feed-token").expect(4).err())
          .contains("admin");
      Run deleted = run(at, "delete -s A --yes --token=feed-token").expect(0);
      assertThat(deleted.err()).contains("no space was freed", "--purge");
      assertThat(run(at, history).expect(0).out()).contains("71.25", "72.25");

      String purge = "delete --purge -s A --token=ops-token";
      assertThat(run(at, purge + " --dry-run").expect(0).out())
          .isEqualTo("0 rows match, 2 stored versions would be erased\n");
      Run purged = run(at, purge + " --yes").expect(0);

      assertThat(purged.out()).isEqualTo("0 rows deleted, 2 stored versions erased\n");
      assertThat(purged.err()).containsPattern("archived source file sources/.*in.csv is kept");
      String commit = deleted.out().strip().replaceAll(".* ", "");
      run(at, "revert --yes --token=ops-token --commit=" + commit).expect(4);
      at.node.restart();
      assertThat(run(at, history).expect(0).out())
          .contains("51.25", "52.25")
          .doesNotContain("71.25", "72.25");
      assertThat(run(at, "get --count --from=2024-01-01").expect(0).out()).isEqualTo("1\n");
    }
  }
}
