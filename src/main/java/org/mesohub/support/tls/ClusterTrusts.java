package org.mesohub.support.tls;

import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;

/**
 * The clusters that a server knows by their certificates; whoever shows another one, or none, is
 * nobody of them. Thread-safe.
 */
public final class ClusterTrusts implements X509TrustManager {
  /** Nobody. */
  public static final ClusterTrusts NONE = new ClusterTrusts(List.of());

  /** Where a session keeps who it is with. */
  private static final String CLUSTER = "mesohub.cluster";

  private static final String NOBODY = "";

  /** By cluster; replaced as a whole. */
  private volatile Map<String, X509TrustManager> managers = Map.of();

  /** Who a session is with, as long as the same clusters are known. */
  private record Found(Map<String, X509TrustManager> among, String cluster) {}

  /**
   * @param trusts those without certificates of their own are left out
   */
  public ClusterTrusts(List<ClusterTrust> trusts) {
    become(trusts);
  }

  /** Knows these from now on, on connections that are open as well. */
  public void become(List<ClusterTrust> trusts) {
    Map<String, X509TrustManager> next = new LinkedHashMap<>();
    // One that is pinned may be signed by another cluster's authority, too.
    trusts.stream()
        .filter(trust -> trust.fingerprint() != null)
        .forEach(trust -> next.put(trust.cluster(), trust.manager()));
    trusts.stream()
        .filter(trust -> trust.authority() != null)
        .forEach(trust -> next.put(trust.cluster(), trust.manager()));
    managers = next;
  }

  /** The cluster that a session is with; null when it is with somebody else. */
  @SuppressWarnings("ReferenceEquality") // replaced as a whole
  public @Nullable String clusterOf(@Nullable SSLSession session) {
    Map<String, X509TrustManager> now = managers;
    if (session == null || now.isEmpty()) {
      return null;
    }
    Found found =
        session.getValue(CLUSTER) instanceof Found known && known.among == now
            ? known
            : new Found(now, find(session, now));
    session.putValue(CLUSTER, found);
    return found.cluster.equals(NOBODY) ? null : found.cluster;
  }

  private static String find(SSLSession session, Map<String, X509TrustManager> among) {
    try {
      Certificate[] shown = session.getPeerCertificates();
      X509Certificate[] chain = Arrays.copyOf(shown, shown.length, X509Certificate[].class);
      for (Map.Entry<String, X509TrustManager> one : among.entrySet()) {
        if (trusts(one.getValue(), chain)) {
          return one.getKey();
        }
      }
      return NOBODY;
    } catch (SSLPeerUnverifiedException e) {
      return NOBODY; // it has shown none
    }
  }

  private static boolean trusts(X509TrustManager manager, X509Certificate[] chain) {
    try {
      manager.checkClientTrusted(chain, chain[0].getPublicKey().getAlgorithm());
      return true;
    } catch (CertificateException | RuntimeException e) {
      return false;
    }
  }

  /** Lets everybody in: a certificate that is nobody's tells nothing, a token may. */
  @Override
  public void checkClientTrusted(X509Certificate[] chain, String authType) {
    // What a connection is taken for is decided by clusterOf.
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String authType)
      throws CertificateException {
    throw new CertificateException("servers are judged one by one");
  }

  @Override
  public X509Certificate[] getAcceptedIssuers() {
    return new X509Certificate[0]; // who is pinned may be of any
  }
}
