package org.mesohub.grpc;

import java.util.EnumSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.mesohub.Internal;
import org.mesohub.api.Caller;
import org.mesohub.api.NetworkScope;
import org.mesohub.api.Right;

/**
 * The identity and permissions of a caller.
 *
 * @param name for records and logs
 * @param rights the permitted operations
 * @param scope the networks that the rights apply to
 * @param credential identifies the token and what it grants, without revealing it; empty for none
 */
public record Principal(String name, Set<Right> rights, NetworkScope scope, String credential) {
  /** Every caller, when no tokens are configured. */
  @Internal
  public static final Principal ANONYMOUS = new Principal("anonymous", EnumSet.allOf(Right.class));

  /** A caller without a token, when tokens are configured. */
  @Internal public static final Principal STRANGER = new Principal("", Set.of());

  /** A caller without a token, when {@code security.anonymous} allows reading. */
  @Internal
  public static final Principal PUBLIC =
      new Principal("anonymous", Set.of(Right.READ), NetworkScope.PUBLIC, "public");

  public Principal {
    rights = Set.copyOf(rights);
  }

  /** Creates a principal with access to all networks. */
  public Principal(String name, Set<Right> rights) {
    this(name, rights, NetworkScope.ALL, "");
  }

  /** Whether callers share this principal, so that only their addresses distinguish them. */
  public boolean isAnonymous() {
    return equals(ANONYMOUS) || scope.publicOnly();
  }

  /** Returns the authenticated name; null when no tokens are configured. */
  @Internal
  public @Nullable String authenticatedName() {
    return equals(ANONYMOUS) ? null : name;
  }

  /** The caller of a request that neither waits for a query slot nor subscribes. */
  public Caller caller() {
    return new Caller(name, Long.MAX_VALUE).within(scope);
  }
}
