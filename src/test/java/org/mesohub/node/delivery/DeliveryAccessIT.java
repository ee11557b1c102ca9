package org.mesohub.node.delivery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.mesohub.node.NodeFixture.eventually;
import static org.mesohub.node.delivery.ReceivedOracle.files;
import static org.mesohub.node.delivery.ReceivedOracle.rows;

import java.io.BufferedReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.node.access.Client;
import org.mesohub.node.federation.Organisations;

/** Who may deliver what, deliveries after a restore, and mail. */
@Tag("long")
class DeliveryAccessIT {
  private static final String HEAD =
      "network,station,time,air_temperature[Cel],indoor_temperature[Cel]";
  private static final String PYTHON = "/usr/bin/python3";

  /** Prints its port, then the recipients and the attachment of each mail. */
  private static final String SMTP =
      """
      import asyncio, email, email.policy
      from aiosmtpd.smtp import SMTP
      class Handler:
          async def handle_DATA(self, server, session, envelope):
              mail = email.message_from_bytes(envelope.content, policy=email.policy.default)
              for part in mail.iter_attachments():
                  print(envelope.rcpt_tos, part.get_filename(), part.get_payload(decode=True), flush=True)
              return '250 OK'
      async def main():
          server = await asyncio.get_running_loop().create_server(lambda: SMTP(Handler(), hostname='test'), '127.0.0.1', 0)
          print(server.sockets[0].getsockname()[1], flush=True)
          await server.serve_forever()
      asyncio.run(main())
      """;

  @TempDir Path folder;
  @TempDir Path out;

  private static String row(String network, int hour) {
    return "%s,A,2024-06-01T%02d:00:00Z,%2$d,21.5".formatted(network, hour);
  }

  private String received() {
    return String.join("", files(out).values());
  }

  @Test
  void a_partners_network_goes_out_only_while_its_owner_allows_that() throws Exception {
    try (var all = new Organisations(folder)) {
      all.start("hub", "federation: {policies: {staff: private}}");
      all.start("lab");
      all.put("lab", HEAD, row("soil", 1));
      all.put("hub", HEAD, row("staff", 1));
      all.partners("hub", "", "lab", "--share soil --allow copy,indoor");
      String set = "deliver set on --every 1s --from 2024 --to file:" + out + " -n ";
      assertThat(all.refused("hub", set + "staff"))
          .contains("a sharing policy keeps the network staff");
      eventually(
          "the refusal",
          () ->
              assertThat(all.refused("hub", set + "soil@lab"))
                  .contains("does not allow passing them on"));

      all.run("lab", "peer share hub soil --allow copy,indoor,forward");
      eventually(
          "the grant",
          () -> assertThat(all.refused("hub", set + "soil@lab")).contains("has no copy"));
      all.run("hub", "peer copy lab soil");
      eventually("the copy", () -> all.run("hub", set + "soil@lab"));
      eventually(
          "the first row",
          () -> assertThat(received()).contains("soil@lab,A,2024-06-01T01:00:00Z,1"));

      all.run("lab", "peer share hub soil --allow copy,indoor");
      eventually(
          "the stop",
          () ->
              assertThat(all.run("hub", "deliver list")).contains("on,failing", "does not allow"));
      all.put("lab", HEAD, row("soil", 2));
      eventually(
          "the copied row",
          () -> assertThat(all.run("hub", "get --scope local -n soil@lab")).contains("T02:00"));
      assertThat(all.refused("hub", "deliver on --test")).contains("does not allow");
      assertThat(received()).doesNotContain("T02:00");

      all.run("lab", "peer share hub soil --allow copy,indoor,forward");
      eventually("the second row", () -> assertThat(received()).contains("T02:00"));
      assertThat(received()).doesNotContain("21.5", "indoor");
    }
  }

  @Test
  void a_restored_cluster_waits_and_then_skips_nothing() throws Exception {
    try (var all = new Organisations(folder);
        var receiver = new Receiver()) {
      all.start("farm");
      all.put("farm", HEAD, row("farm", 0));
      Path away = out.resolve("away");
      all.run("farm", "deliver set files -n farm --every 1s --to file:" + away);
      String web = "deliver set web -n farm --every 1s --to " + receiver.url();
      all.run("farm", web);
      all.put("farm", HEAD, row("farm", 1));
      eventually(
          "the first file",
          () -> assertThat(all.run("farm", "deliver list")).containsPattern("web,ok,2"));
      receiver.isDown = true;
      all.put("farm", HEAD, row("farm", 2));
      Path backup = folder.resolve("backup");
      all.run("farm", "backup " + backup);

      all.lose("farm");
      receiver.isDown = false;
      Files.createDirectory(away);
      all.put("farm", HEAD, row("farm", 3));
      assertThat(all.attempt("farm", "restore", backup.toString()).toString())
          .contains("deliveries: files, web", "the destinations of the deliveries web");
      all.put("farm", HEAD, row("farm", 4));
      assertThat(all.run("farm", "deliver list")).contains("files,paused,,4,");
      assertThat(all.refused("farm", "deliver files --test")).contains("access resume");
      assertThat(away).isEmptyDirectory();

      all.run("farm", "access resume");
      var expected = rows(List.of(all.run("farm", "get -f csv -v temp --from 2024-06-01T01:00")));
      eventually("the files", () -> assertThat(rows(files(away).values())).isEqualTo(expected));
      eventually(
          "the failure",
          () -> assertThat(all.run("farm", "deliver list")).contains("has no destination"));
      assertThat(all.run("farm", web)).contains("continues where it was");
      eventually("the rest", () -> assertThat(rows(receiver.files.values())).isEqualTo(expected));
    }
  }

  @Test
  void only_an_administrator_sets_lists_or_tries_a_delivery_and_mail_has_the_file()
      throws Exception {
    assumeTrue(
        Files.isExecutable(Path.of(PYTHON))
            && new ProcessBuilder(PYTHON, "-c", "import aiosmtpd").start().waitFor() == 0,
        "no aiosmtpd: install python3-aiosmtpd");
    Process smtp =
        new ProcessBuilder(PYTHON, "-c", SMTP)
            .redirectError(folder.resolve("smtp.log").toFile())
            .start();
    try (var all = new Organisations(folder)) {
      BufferedReader mails = smtp.inputReader();
      int port =
          all.start(
                  "farm",
                  "mail: {host: 127.0.0.1, port: %s, from: wx@example.org, tls: none}"
                      .formatted(mails.readLine()))
              .port();
      all.put("farm", HEAD, row("farm", 7));
      var admin =
          new Client(port, all.run("farm", "token create root --rights admin,read").strip());
      var curator =
          new Client(port, admin.ok("token create ann --rights read,put,curate,delete").strip());
      String set = "deliver set mail -n farm --every=1d --from=2024 --to=mailto:grower@example.org";
      admin.ok(set);
      assertThat(mails.readLine())
          .startsWith("['grower@example.org'] mail_2")
          .endsWith(
              ".csv b'network,station,time,air_temperature[Cel]\\nfarm,A,2024-06-01T07:00:00Z,7\\n'");
      for (String command :
          List.of(set, "deliver list", "deliver mail --test", "deliver remove mail")) {
        assertThat(curator.refused(command, "")).contains("admin");
      }
    } finally {
      smtp.destroy();
    }
  }
}
