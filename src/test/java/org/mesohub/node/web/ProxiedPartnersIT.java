package org.mesohub.node.web;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.FreePorts;
import org.mesohub.api.config.ConfigFile;
import org.mesohub.node.Nginx;
import org.mesohub.node.NodeFixture;
import org.mesohub.node.access.Client;
import org.mesohub.support.tls.Authority;
import org.mesohub.support.tls.Certified;

/**
 * Two administrators become partners at the https addresses of a real nginx. The farm is behind
 * conf/nginx-location.conf, and the lab behind conf/nginx.conf.
 */
@Tag("long")
class ProxiedPartnersIT {
  private static final String TOKEN = "token-of-the-administrator";
  private static final String CONFIG =
      """
      data: '%s'
      listen: 127.0.0.1:0
      security:
        trustedProxies: [127.0.0.1]
        tokens: [{principal: ops, token: %s, rights: [read, put, admin]}]
      """;
  private static final String ROWS =
      """
      network,station,time,air_temperature[Cel]
      hills,TOP,2024-01-01T10:00Z,11.5
      hills,TOP,2024-01-01T11:00Z,12.5
      hills,TOP,2024-01-01T12:00Z,16.5
      """;

  @RegisterExtension static final Chromium CHROMIUM = new Chromium();
  @TempDir Path folder;

  @Test
  void anInvitedPartnerChartsASharedStation() throws Exception {
    Nginx.assumeInstalled();
    try (NodeFixture farm = start("farm");
        NodeFixture lab = start("lab")) {
      new Client(farm.port(), TOKEN, List.of()).ok("put -", ROWS);
      List<Integer> ports = FreePorts.some(3);
      String farmUrl = "https://127.0.0.1:" + ports.get(0);
      Nginx nginx = nginx(ports, farm, lab);
      try (nginx;
          User owner = new User(CHROMIUM.newBrowser(), "desktop", List.of());
          User guest = new User(CHROMIUM.newBrowser(), "desktop", List.of())) {
        // Chromium does not know the authority of the test.
        CHROMIUM.call("", "Security.setIgnoreCertificateErrors", JsonObject.of("ignore", true));
        signIn(owner, farmUrl + "/weather/").press("Invite a partner");
        owner.fill("Your cluster's name", "farm").fill("Partner's name", "lab");
        owner.fill("Address", farmUrl).press("hills").press("Create invitation");
        String invitation = owner.valueOf("Invitation");
        owner.press("Done").sees("You offer: hills Invited");

        signIn(guest, "https://127.0.0.1:" + ports.get(1) + "/").press("Accept an invitation");
        guest.fill("Invitation", invitation).press("Accept").press("Done");
        guest.sees("They share: hills@farm");

        guest.press("Stations").press("TOP").press("Open in Charts");
        guest.in("hills@farm/TOP", "°C").sees("11.5 °C 13.5 °C 16.5 °C");
        guest.browser().until("document.querySelector('#charts-page canvas')?.width > 0");
        NodeFixture.eventually(
            "the partner has connected through nginx",
            () ->
                assertThat(folder.resolve("farm.log"))
                    .content(UTF_8)
                    .contains("/mesohub.v1.LinkService/Connect HTTP/2.0\" 200"));
      }
    }
  }

  private NodeFixture start(String name) throws Exception {
    return new NodeFixture(
        ConfigFile.parse(name, CONFIG.formatted(folder.resolve(name), TOKEN), folder));
  }

  private static User signIn(User user, String url) throws Exception {
    user.browser().open(url + "#/people");
    return user.fill("Token", TOKEN).press("Continue").sees("Sign out");
  }

  /**
   * @param ports of the farm, of the lab, and of the lab's consoles
   */
  private Nginx nginx(List<Integer> ports, NodeFixture farm, NodeFixture lab)
      throws IOException, InterruptedException {
    Duration validity = Duration.ofDays(90);
    Certified server =
        Authority.create("test", Instant.now(), validity, new SecureRandom())
            .node("hub", List.of("127.0.0.1"), Instant.now(), validity);
    Files.writeString(folder.resolve("cert.pem"), server.certificatePem());
    Files.writeString(folder.resolve("key.pem"), server.keyPem());
    String locations =
        Files.readString(Path.of("conf/nginx-location.conf")).replace(":8080", ":" + farm.port());
    List<Integer> members = Collections.nCopies(3, lab.port());
    return new Nginx(
        folder,
        """
        server {
          listen 127.0.0.1:%d ssl http2;
          ssl_certificate cert.pem;
          ssl_certificate_key key.pem;
          access_log farm.log;
          %s
        }
        %s
        """
            .formatted(
                ports.get(0),
                locations,
                Nginx.cluster(ports.get(1), members, ports.get(2), members)));
  }
}
