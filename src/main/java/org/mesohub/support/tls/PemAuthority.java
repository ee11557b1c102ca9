package org.mesohub.support.tls;

import io.vertx.core.Vertx;
import io.vertx.core.net.TrustOptions;
import io.vertx.core.shareddata.Shareable;
import java.net.Socket;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/** The cluster's certificate authorities; read once and replaceable, like {@link PemIdentity}. */
record PemAuthority(Path file) implements TrustOptions {
  @Override
  public TrustOptions copy() {
    return this;
  }

  @Override
  public TrustManagerFactory getTrustManagerFactory(Vertx vertx) throws Exception {
    return TrustOptions.wrap(manager(vertx, this::load)).getTrustManagerFactory(vertx);
  }

  @Override
  public @Nullable Function<String, TrustManager[]> trustManagerMapper(Vertx vertx) {
    return null;
  }

  X509ExtendedTrustManager load() {
    return (X509ExtendedTrustManager) new ClusterTrust("members", file.toString(), null).manager();
  }

  void rotate(Vertx vertx, X509ExtendedTrustManager next) {
    manager(vertx, () -> next).current = next;
  }

  private Rotating manager(Vertx vertx, Supplier<X509ExtendedTrustManager> first) {
    return vertx
        .sharedData()
        .<String, Rotating>getLocalMap("mesohub.tls.authorities")
        .computeIfAbsent(file.toString(), absent -> new Rotating(first.get()));
  }

  /** Extended, because the delegate verifies host names through the engine or the socket. */
  private static final class Rotating extends X509ExtendedTrustManager implements Shareable {
    private volatile X509ExtendedTrustManager current;

    Rotating(X509ExtendedTrustManager first) {
      current = first;
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType)
        throws CertificateException {
      current.checkClientTrusted(chain, authType);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, Socket socket)
        throws CertificateException {
      current.checkClientTrusted(chain, authType, socket);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
        throws CertificateException {
      current.checkClientTrusted(chain, authType, engine);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType)
        throws CertificateException {
      current.checkServerTrusted(chain, authType);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, Socket socket)
        throws CertificateException {
      current.checkServerTrusted(chain, authType, socket);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
        throws CertificateException {
      current.checkServerTrusted(chain, authType, engine);
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
      return current.getAcceptedIssuers();
    }
  }
}
