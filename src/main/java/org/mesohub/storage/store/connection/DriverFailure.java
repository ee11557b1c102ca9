package org.mesohub.storage.store.connection;

import com.mongodb.MongoBulkWriteException;
import com.mongodb.MongoCommandException;
import com.mongodb.MongoNotPrimaryException;
import com.mongodb.MongoSocketReadException;
import com.mongodb.MongoSocketWriteException;
import com.mongodb.MongoWriteConcernException;
import java.net.UnknownHostException;
import java.security.cert.CertificateException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import javax.net.ssl.SSLException;

/** Explains an exception of the MongoDB driver, which keeps passwords out of its messages. */
public final class DriverFailure {
  static final String CHECK_SERVER =
      "Check that the database of this node runs and can be reached.";
  static final String CHECK_PRIMARY =
      "Check that the replica set has a primary and a majority, and that the URI sets replicaSet.";

  /** UserNotFound, Unauthorized, AuthenticationFailed and MechanismUnavailable. */
  private static final Set<Integer> DENIED = Set.of(11, 13, 18, 334);

  private static final int CAUSES_MAX = 8;

  private DriverFailure() {}

  /** The causes, followed by the next step. */
  public static String explain(Throwable failure) {
    return causes(failure) + ". " + remedy(failure);
  }

  /** Whether the server rejected the credentials or their rights, which a retry does not cure. */
  static boolean isDenied(Throwable failure) {
    return chain(failure).stream()
        .anyMatch(t -> t instanceof MongoCommandException e && DENIED.contains(e.getErrorCode()));
  }

  /** The distinct messages of the cause chain, outermost first. */
  static String causes(Throwable failure) {
    var text = new StringBuilder();
    for (Throwable cause : chain(failure)) {
      String message =
          cause instanceof MongoCommandException refused
              ? "%s (error %d of %s)"
                  .formatted(
                      refused.getErrorMessage(), refused.getErrorCode(), refused.getServerAddress())
              : Objects.requireNonNullElse(cause.getMessage(), cause.getClass().getSimpleName());
      if (text.indexOf(message) < 0) {
        text.append(text.isEmpty() ? "" : ": ").append(message);
      }
    }
    return text.toString().replaceFirst("[. ]+$", "");
  }

  static String remedy(Throwable failure) {
    if (isDenied(failure)) {
      return "Check the credentials and authSource in the URI, and that the user has the readWrite"
          + " role on the database.";
    }
    if (has(failure, CertificateException.class)) {
      return "The TLS handshake failed: check tlsCAFile, and that the server's certificate is valid"
          + " and names its host.";
    }
    if (has(failure, SSLException.class)) {
      return "The TLS handshake failed: check that the server uses TLS and accepts the certificate"
          + " in tlsCertificateKeyFile.";
    }
    if (has(failure, UnknownHostException.class)) {
      return "Check the host name.";
    }
    if (failure instanceof MongoNotPrimaryException
        || failure instanceof MongoWriteConcernException
        || (failure instanceof MongoBulkWriteException bulk
            && bulk.getWriteConcernError() != null)) {
      return CHECK_PRIMARY;
    }
    if (has(failure, MongoSocketReadException.class)
        || has(failure, MongoSocketWriteException.class)) {
      return "The server closed the connection: check that it runs, and that tls and"
          + " tlsCertificateKeyFile match its TLS settings.";
    }
    return CHECK_SERVER;
  }

  private static boolean has(Throwable failure, Class<? extends Throwable> type) {
    return chain(failure).stream().anyMatch(type::isInstance);
  }

  private static List<Throwable> chain(Throwable failure) {
    List<Throwable> chain = new ArrayList<>();
    for (Throwable t = failure; t != null && chain.size() < CAUSES_MAX; t = t.getCause()) {
      chain.add(t);
    }
    return chain;
  }
}
