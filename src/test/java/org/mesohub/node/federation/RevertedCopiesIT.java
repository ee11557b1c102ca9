package org.mesohub.node.federation;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.node.Federation;
import org.mesohub.node.NodeFixture;
import org.mesohub.node.RecoveryRig;
import org.mesohub.proto.v1.QueryRequest;
import org.mesohub.proto.v1.Scope;

/** Reverts reach push and pull copies as corrections and deletions do. */
class RevertedCopiesIT {
  private static final String ACCEPTS = "federation: {acceptDeletionsFrom: [a]}";
  private static final QueryRequest LOCAL =
      QueryRequest.newBuilder().setScope(Scope.SCOPE_LOCAL).build();

  @TempDir Path folder;

  private static byte[] file(String... rows) {
    return Stream.of(rows)
        .map(row -> row.replaceAll("(.+) (.+)", "1,A,2018-03-16T$1:00:00Z,$2\n"))
        .collect(Collectors.joining("", "network,station,time,TMPF\n", ""))
        .getBytes(StandardCharsets.UTF_8);
  }

  private static void await(Federation clusters, List<String> rows) throws InterruptedException {
    clusters.settle();
    for (String name : List.of("a", "pushed", "pulling")) {
      NodeFixture.eventually(name, () -> assertThat(clusters.at(name).rows(LOCAL)).isEqualTo(rows));
    }
    QueryRequest merged = QueryRequest.newBuilder().setScope(Scope.SCOPE_ALL).build();
    assertThat(clusters.at("a").rows(merged)).isEqualTo(rows);
    assertThat(RecoveryRig.all(clusters.at("keeping"))).isEqualTo(rows);
  }

  @Test
  void copies_follow_a_revert_and_its_revert() throws Exception {
    try (var clusters = new Federation(folder, List.of("a", "pushed", "pulling", "keeping"))) {
      NodeFixture a =
          clusters.start(
              "a", "", clusters.peer("pushed", "push: {}"), clusters.peer("keeping", "push: {}"));
      a.putFrom("good", file("10 50", "12 52", "13 53"));
      List<String> good = a.rows(LOCAL);
      a.putFrom("bad", file("11 99", "12 99", "14 99"));
      List<String> wrong = a.rows(LOCAL);
      // These get both commits in one round, and so never store the 52.
      clusters.start("pushed", ACCEPTS);
      clusters.start("pulling", ACCEPTS, clusters.peer("a", "pull: {every: 1s}"));
      clusters.start("keeping", "", clusters.peer("a"));
      await(clusters, wrong);

      assertThat(RecoveryRig.run(a, "revert", "--source", "bad", "-y").succeeded().err())
          .contains("cluster pulling deletes its copies", "cluster keeping");
      await(clusters, good);
      assertThat(clusters.at("keeping").rows(LOCAL)).containsAll(good).hasSize(5);

      RecoveryRig.run(a, "revert", "--commit", "3", "-y").succeeded();
      await(clusters, wrong);
    }
  }
}
