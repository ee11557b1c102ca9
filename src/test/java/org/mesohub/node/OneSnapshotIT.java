package org.mesohub.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mesohub.node.NodeFixture.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.api.Caller;
import org.mesohub.api.NodeApi;
import org.mesohub.node.federation.Organisations;
import org.mesohub.query.context.Notices;
import org.mesohub.query.context.ReadContext;
import org.mesohub.storage.scan.Quality;
import org.mesohub.storage.scan.Selection;

/** The reads of a request see one state, whatever is committed between them. */
class OneSnapshotIT {
  private static final Selection UNI = Selection.ALL.withNetworks(Set.of("uni"));

  private static long rows(ReadContext context) {
    return await(context.count(UNI, 0, Quality.KEEP)).rows();
  }

  @Test
  void aHeldContextMissesLaterPutsAndRenames(@TempDir Path folder) throws Exception {
    try (var all = new Organisations(folder)) {
      NodeApi node = all.start("one").node().api();
      all.put("one", "network,station,time,TMPF", "uni,A,2020-01-01T00:00Z,1");
      ReadContext context =
          ReadContext.of(node, null, Caller.ANYBODY, Duration.ZERO, Notices.acceptingFailures());
      Runnable release = context.hold();
      assertThat(rows(context)).isEqualTo(1);

      all.put("one", "network,station,time,TMPF", "uni,B,2020-01-01T00:00Z,2");
      all.run("one", "station rename uni/A C");
      all.run("one", "network rename uni campus");

      assertThat(rows(context)).isEqualTo(1);
      assertThat(await(context.stations(UNI)))
          .extracting(one -> one.key().toString())
          .containsExactly("uni/A");

      release.run();

      assertThat(await(context.stations(UNI)))
          .extracting(one -> one.key().toString())
          .containsExactly("campus/B", "campus/C");
    }
  }
}
