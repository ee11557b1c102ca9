package org.mesohub.node.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.cli.terminal.ExitCode;
import org.mesohub.node.Federation;
import org.mesohub.node.HttpProbe;

/** The command {@code check} without a token, and without one of its peers. */
class CheckAccessIT {
  private static final String SECURITY =
      """
      security:
        anonymous: [read]
        tokens:
          - {principal: ops, token: ops-token, rights: [read, put, curate]}
          - {principal: guest, token: guest-token, rights: [read], networks: [other]}
      """;
  private static final String ROWS =
      "network,station,time,air_temperature[Cel]\nopen,A,2018-03-01T12:00:00Z,99\n";

  @Test
  void findings_are_listed_but_flagged_only_after_a_complete_read(@TempDir Path folder)
      throws Exception {
    try (var nodes = new Federation(folder, List.of("far", "near"))) {
      int port = nodes.start("near", SECURITY, nodes.peer("far")).port();
      var ops = new Client(port, "ops-token");
      ops.ok("put -", ROWS);

      Client.Result anonymous = new Client(port, "").run("check --scope=local", "");
      assertThat(anonymous.code()).as(anonymous.err()).isZero();
      assertThat(anonymous.out()).contains("open,A,air_temperature[Cel],range,");

      var http = new HttpProbe(port);
      http.get("/check.csv").expect(503);
      var accepted = http.get("/check.csv?partial=allow").expect(200);
      assertThat(accepted.header("mesohub-incomplete")).contains("far");
      assertThat(accepted.text()).contains("Impossible temperature");
      assertThat(http.get("/check.json?scope=local&token=guest-token").expect(200).text())
          .contains("Impossible temperature");

      Client.Result partial = ops.run("check --flag", "");
      assertThat(partial.code()).as(partial.err()).isEqualTo(ExitCode.PARTIAL);
      assertThat(partial.out()).isEqualTo(anonymous.out());
      assertThat(partial.err()).contains("nothing flagged", "INCOMPLETE: far");
      assertThat(ops.ok("flag --list")).doesNotContain("range");

      ops.ok("check --flag --scope=local");
      assertThat(ops.ok("flag --list")).contains("check range");
      assertThat(List.of("", "guest-token"))
          .as("a flag settles a finding for those too who cannot list it")
          .map(token -> new Client(port, token).ok("check --scope=local"))
          .containsOnly(ops.ok("check --scope=local"))
          .noneMatch(text -> text.contains("range,"));

      String flag = "flag -v air_temperature --from 2018-03-01 --as good --reason hot -s ";
      assertThat(ops.run(flag + "A", "").err()).contains("cluster far did not list");
      assertThat(ops.run(flag + "B", "").err()).contains("not known", "cluster far did not list");
    }
  }
}
