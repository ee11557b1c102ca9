package org.mesohub.support.tls;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.security.SecureRandom;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import javax.net.ssl.X509TrustManager;
import org.junit.jupiter.api.Test;

class ClusterTrustTest {
  private static final Duration WEEK = Duration.ofDays(7);

  private final SecureRandom random = new SecureRandom();
  private final Instant now = Instant.now();
  private final Authority utah = Authority.create("utah", now, WEEK, random);
  private final Authority idaho = Authority.create("idaho", now, WEEK, random);

  private static X509Certificate node(Authority authority, Instant from) {
    return authority.node("n1", List.of("127.0.0.1"), from, WEEK).certificate();
  }

  private X509TrustManager byAuthority(Authority authority) throws Exception {
    return new ClusterTrust("utah", authority.certified().certificatePem(), null).manager();
  }

  private static X509TrustManager byFingerprint(X509Certificate certificate) throws Exception {
    return new ClusterTrust("utah", null, ClusterTrust.fingerprint(certificate)).manager();
  }

  private static void assertBelieved(X509TrustManager manager, X509Certificate shown) {
    X509Certificate[] chain = {shown};
    assertThatCode(() -> manager.checkServerTrusted(chain, "ECDHE_ECDSA"))
        .doesNotThrowAnyException();
    assertThatCode(() -> manager.checkClientTrusted(chain, "EC")).doesNotThrowAnyException();
  }

  private static void assertRefused(X509TrustManager manager, X509Certificate shown) {
    X509Certificate[] chain = {shown};
    assertThatThrownBy(() -> manager.checkServerTrusted(chain, "ECDHE_ECDSA"))
        .isInstanceOf(CertificateException.class);
    assertThatThrownBy(() -> manager.checkClientTrusted(chain, "EC"))
        .isInstanceOf(CertificateException.class);
  }

  @Test
  void those_of_the_cluster_are_believed_and_no_others() throws Exception {
    X509Certificate own = node(utah, now);
    assertBelieved(byAuthority(utah), own);
    assertBelieved(byFingerprint(own), own);
    assertRefused(byAuthority(idaho), own);
    assertRefused(byFingerprint(node(utah, now)), own);
  }

  @Test
  void what_has_expired_or_does_not_count_yet_is_refused() throws Exception {
    for (Duration away : List.of(Duration.ofDays(-8), Duration.ofDays(3))) {
      X509Certificate own = node(utah, now.plus(away));
      assertRefused(byAuthority(utah), own);
      assertRefused(byFingerprint(own), own);
    }
  }
}
