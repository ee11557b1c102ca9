package org.mesohub.support.tls;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** A certificate for all nodes on 127.0.0.1. */
public final class LocalTls {
  private LocalTls() {}

  /** Made of a new authority, in files of a folder. */
  public static PeerTls in(Path folder) throws IOException {
    Instant now = Instant.now();
    Authority all = Authority.create("all", now, Duration.ofDays(2), new SecureRandom());
    Certified node = all.node("any", List.of("127.0.0.1"), now, Duration.ofDays(1));
    return new PeerTls(
        Files.writeString(folder.resolve("node.pem"), node.certificatePem()),
        Files.writeString(folder.resolve("node-key.pem"), node.keyPem()),
        Files.writeString(folder.resolve("authority.pem"), all.certified().certificatePem()));
  }
}
