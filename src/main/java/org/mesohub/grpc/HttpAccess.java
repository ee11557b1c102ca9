package org.mesohub.grpc;

import io.vertx.core.http.HttpServerRequest;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.mesohub.Internal;
import org.mesohub.api.Caller;
import org.mesohub.api.Refusal;
import org.mesohub.api.Right;
import org.mesohub.grpc.call.BarrierMark;
import org.mesohub.http.Web;

/** Applies the access rules of gRPC calls to the plain HTTP routes. */
public record HttpAccess(Principals principals) implements Web.Access {
  @Override
  public String demand(@Nullable String token, Right right) {
    return principals.demand(token, right);
  }

  @Override
  public Caller reader(@Nullable String token, String host, HttpServerRequest request) {
    Caller caller =
        principals.enter(
            principals.authorize(Principals.header(token), Right.READ),
            principals.address(host, request.headers()),
            Long.MAX_VALUE);
    return BarrierMark.applyTo(caller, request.headers());
  }

  @Internal(shared = true)
  @Override
  public Set<Right> rights(@Nullable String token) {
    return principals.authenticate(Principals.header(token)).rights();
  }

  @Internal(shared = true)
  @Override
  public void scrape(@Nullable String token) {
    principals.authorizeScrape(token);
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
