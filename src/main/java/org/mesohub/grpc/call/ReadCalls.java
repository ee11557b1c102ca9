package org.mesohub.grpc.call;

import static org.mesohub.api.ApiException.invalid;

import java.util.Locale;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.PreparedRead;
import org.mesohub.api.Reach;
import org.mesohub.http.PartialPolicy;
import org.mesohub.proto.v1.Scope;
import org.mesohub.query.cache.Form;
import org.mesohub.query.cache.Pages;
import org.mesohub.query.cache.ResultCache;

/** Applies a call's read options: its scope, its deadline and {@code cache-control: no-cache}. */
public final class ReadCalls {
  /** The request header with which a client bypasses the result cache, as in HTTP. */
  static final String CACHE_CONTROL = "cache-control";

  static final String NO_CACHE = "no-cache";

  private ReadCalls() {}

  /** Returns a call's read context: its federation scope, deadline and cancellation. */
  public static Reach reach(Call call, Scope scope) {
    return new Reach(
        switch (scope) {
          case SCOPE_UNSPECIFIED, SCOPE_AUTO -> org.mesohub.api.routing.Scope.AUTO;
          case SCOPE_LOCAL -> org.mesohub.api.routing.Scope.LOCAL;
          case SCOPE_ALL -> org.mesohub.api.routing.Scope.ALL;
          case UNRECOGNIZED ->
              throw invalid("scope: expected one of SCOPE_LOCAL, SCOPE_AUTO and SCOPE_ALL");
        },
        Call.deadlineNanos(call.request().timeout()),
        call::cleanup,
        false,
        PartialPolicy.maxCopyAge(call.request().headers().get(PartialPolicy.MAX_COPY_AGE)));
  }

  /** Opens the response of a read through the result cache, unless the client bypasses it. */
  public static Pages of(Call call, ResultCache results, PreparedRead read, Form.Kind encoding) {
    return bypassesCache(call) ? results.alone(read, encoding) : results.open(read, encoding);
  }

  public static boolean bypassesCache(Call call) {
    @Nullable String control = call.request().headers().get(CACHE_CONTROL);
    return control != null && control.toLowerCase(Locale.ROOT).contains(NO_CACHE);
  }
}
