package org.mesohub.grpc;

import io.vertx.core.http.HttpServerRequest;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.mesohub.Internal;
import org.mesohub.api.ApiException;
import org.mesohub.api.Caller;
import org.mesohub.api.Refusal;
import org.mesohub.api.Right;
import org.mesohub.grpc.call.BarrierMark;
import org.mesohub.grpc.call.ProxyHeaders;
import org.mesohub.http.Credentials;
import org.mesohub.http.Web;

/** Applies the access rules of gRPC calls to the plain HTTP routes. */
public record HttpAccess(Principals principals) implements Web.Access {
  @Override
  public String demand(@Nullable String token, Right right) {
    return principals.demand(token, right);
  }

  @Override
  public Caller reader(@Nullable String token, String host, HttpServerRequest request) {
    Principal principal = principals.authorize(Principals.header(token), Right.READ);
    String atLeader = request.getHeader(ProxyHeaders.CREDENTIAL);
    if (atLeader != null && !atLeader.equals(principal.credential())) {
      throw ApiException.unavailable(
          "this member and its leader grant the caller different access: use the leader");
    }
    Caller caller =
        principals.enter(principal, principals.address(host, request.headers()), Long.MAX_VALUE);
    return BarrierMark.applyTo(caller, request.headers());
  }

  /**
   * Authorizes a read before it is routed. Its route may take another token from the URL, so {@link
   * #reader} must confirm the result.
   *
   * @throws IllegalArgumentException if the URL is malformed
   */
  @Internal
  public Principal presumedReader(HttpServerRequest request) {
    String token = Credentials.token(request.getHeader("authorization"));
    return principals.authorize(
        Principals.header(token == null ? request.getParam("token") : token), Right.READ);
  }

  @Override
  public Set<Right> rights(@Nullable String token) {
    return principals.authenticate(Principals.header(token)).rights();
  }

  @Override
  public Predicate<String> scrape(@Nullable String token) {
    return principals.authorizeScrape(token);
  }

  /** Records the path only: the query may contain a token. */
  @Override
  public void refused(
      @Nullable String token, String host, HttpServerRequest request, Refusal refusal) {
    principals
        .refusals()
        .record(
            String.valueOf(request.path()),
            principals.nameOf(token),
            principals.address(host, request.headers()),
            refusal);
  }
}
