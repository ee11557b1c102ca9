package org.mesohub.cli.write;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.mesohub.proto.v1.CommitInfo;

class SharedCommitTest {
  private static CommitInfo put(String source) {
    return CommitInfo.newBuilder().setCommit(7).setSource(source).build();
  }

  @Test
  void only_a_commit_of_several_puts_gets_a_warning() {
    assertThat(SharedCommit.warning(List.of(put("a")))).isEmpty();
    assertThat(SharedCommit.warning(List.of(put("a"), put("b"), put("a"))).orElseThrow())
        .startsWith("commit 7 has 3 puts of 2 sources; to revert only one, use --put");
  }
}
