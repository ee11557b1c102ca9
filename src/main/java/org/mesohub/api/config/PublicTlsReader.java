package org.mesohub.api.config;

import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.mesohub.support.tls.ClusterTrust;
import org.mesohub.support.tls.PublicTls;

/**
 * Certificates of the public port and of other clusters.
 *
 * @param folder that paths are relative to
 */
record PublicTlsReader(Path folder) {
  /** Stands for the authorities that the machine trusts. */
  private static final String SYSTEM = "system";

  private static final ValueSyntax<String> FILE =
      new ValueSyntax<>("a path", text -> text.isEmpty() ? Optional.empty() : Optional.of(text));
  private static final ValueSyntax<String> FINGERPRINT =
      new ValueSyntax<>("a SHA-256, 64 hexadecimal digits", ClusterTrust::fingerprint);

  /** The section {@code tls.public}; null when it is not there, or wrong. */
  @Nullable PublicTls identity(Section section) {
    Path certificate = section.pemFile("certificate", folder);
    Path key = section.pemFile("key", folder);
    if (section.has("certificate") != section.has("key")) {
      section.problem(
          section.has("key") ? "certificate" : "key",
          "absent; expected certificate and key together");
    }
    section.end();
    if (certificate == null || key == null) {
      return null;
    }
    var identity = new PublicTls(certificate, key);
    try {
      identity.check();
    } catch (IllegalStateException e) {
      section.problem("key", String.valueOf(e.getMessage()));
    }
    return identity;
  }

  /** The section {@code tls} of another cluster; null when it is not there, or wrong. */
  @Nullable ClusterTrust trust(Section section, String cluster) {
    String signer = section.optional("authority", FILE);
    String fingerprint = section.optional("fingerprint", FINGERPRINT);
    String authority =
        signer == null || signer.equals(SYSTEM) ? null : authority(section, signer.strip());
    if (section.has("authority") && section.has("fingerprint")) {
      section.problem("fingerprint", "given together with authority; expected one of the two");
    }
    section.end();
    boolean wrong = signer != null && !signer.equals(SYSTEM) && authority == null;
    return wrong || (signer == null && fingerprint == null)
        ? null
        : new ClusterTrust(cluster, authority, fingerprint);
  }

  private @Nullable String authority(Section section, String signer) {
    if (ClusterTrust.isPem(signer)) {
      return signer;
    }
    Path file = section.pemFile("authority", folder);
    return file == null ? null : file.toString();
  }
}
