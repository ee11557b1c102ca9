package org.mesohub.grpc.call;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.vertx.core.MultiMap;
import java.net.URLDecoder;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.Caller;
import org.mesohub.api.Right;
import org.mesohub.api.access.RefusalLog;
import org.mesohub.grpc.Principal;
import org.mesohub.grpc.Principals;

/**
 * The callers of the internal port, whom the member that proxies them has authenticated.
 *
 * @param local applies this node's rate limit, revocations and audit log to them
 */
public record ProxiedCallers(Authenticator local) implements Authenticator {
  @Override
  public Principal admit(MultiMap headers, @Nullable Right right) {
    if (right == null) {
      return Principal.ANONYMOUS;
    }
    String rights = headers.get(ProxyHeaders.RIGHTS);
    if (rights == null
        || !headers.contains(ProxyHeaders.PRINCIPAL)
        || !headers.contains(ProxyHeaders.PROXIED_BY)) {
      throw new ApiException(
          ApiException.Reason.UNAUTHENTICATED,
          "this port is internal to the cluster: use the public port");
    }
    Principal principal = GrantHeader.read(claimedName(headers), rights);
    Principals.demand(principal, right);
    local.confirm(principal);
    return right == Right.READ ? local.reader(principal) : principal;
  }

  @Override
  public String claimedName(MultiMap headers) {
    return URLDecoder.decode(
        Objects.requireNonNullElse(headers.get(ProxyHeaders.PRINCIPAL), ""), UTF_8);
  }

  @Override
  public String address(String connection, MultiMap headers) {
    return local.address(
        Objects.requireNonNullElse(headers.get(ProxyHeaders.HOST), connection), headers);
  }

  @Override
  public Caller enter(Principal principal, String address, long deadlineNanos) {
    return local.enter(principal, address, deadlineNanos);
  }

  @Override
  public RefusalLog refusals() {
    return local.refusals();
  }
}
