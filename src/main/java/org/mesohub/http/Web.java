package org.mesohub.http;

import io.vertx.core.http.HttpServerRequest;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.Internal;
import org.mesohub.api.Caller;
import org.mesohub.api.ClusterApi;
import org.mesohub.api.FederationApi;
import org.mesohub.api.NodeApi;
import org.mesohub.api.Refusal;
import org.mesohub.api.Right;
import org.mesohub.cache.ResultCache;

/**
 * What data is served from over plain HTTP.
 *
 * @param guard of what clients take
 * @param crowded whether somebody waits for others to end
 * @param alone whether there are now no other clusters whose rows could be among the answers
 * @param clockMicros time of now, microseconds since 1970
 * @param cluster null when the node is alone in it
 * @param federation null when nothing is known of other clusters
 * @param results null when every answer is made anew
 * @param partialAllowed whether responses may lack rows of other clusters unless the request says
 *     otherwise
 */
public record Web(
    NodeApi node,
    Access access,
    WebGuard guard,
    BooleanSupplier crowded,
    BooleanSupplier alone,
    LongSupplier clockMicros,
    @Nullable ClusterApi cluster,
    @Nullable FederationApi federation,
    @Nullable ResultCache results,
    boolean partialAllowed,
    MapTiles mapTiles) {
  /** Header by which nodes tell each other where a request that they pass on came from. */
  public static final String CALLER_HOST = "mesohub-host";

  /** One whose map has no tiles. */
  public Web(
      NodeApi node,
      Access access,
      WebGuard guard,
      BooleanSupplier crowded,
      BooleanSupplier alone,
      LongSupplier clockMicros,
      @Nullable ClusterApi cluster,
      @Nullable FederationApi federation,
      @Nullable ResultCache results,
      boolean partialAllowed) {
    this(
        node,
        access,
        guard,
        crowded,
        alone,
        clockMicros,
        cluster,
        federation,
        results,
        partialAllowed,
        MapTiles.NONE);
  }

  /** One that gives partial responses only on request. */
  public Web(
      NodeApi node,
      Access access,
      WebGuard guard,
      BooleanSupplier crowded,
      BooleanSupplier alone,
      LongSupplier clockMicros,
      @Nullable ClusterApi cluster,
      @Nullable FederationApi federation,
      @Nullable ResultCache results) {
    this(node, access, guard, crowded, alone, clockMicros, cluster, federation, results, false);
  }

  /** A node that is alone, without anything to tell of others. */
  public Web(NodeApi node, Access access, LongSupplier clockMicros) {
    this(
        node,
        access,
        new WebGuard(Runtime.getRuntime().maxMemory()),
        () -> false,
        () -> true,
        clockMicros,
        null,
        null,
        null);
  }

  /** How late a member that does not lead may be and still answer relaxed reads. */
  private static final Duration LATE_MAX = Duration.ofSeconds(10);

  /** The same for reads that may miss what came in the last seconds: any member answers them. */
  @Internal
  public Web relaxed() {
    return new Web(
        node.allowing(LATE_MAX),
        access,
        guard,
        crowded,
        alone,
        clockMicros,
        cluster,
        federation,
        results,
        partialAllowed,
        mapTiles);
  }

  /** Who may do what. Callable from any thread; never blocks. */
  public interface Access {
    /**
     * The name of who has a token, empty where nobody has one. Fails as UNAUTHENTICATED or
     * FORBIDDEN unless they have a right.
     *
     * @param token null when the request names none
     */
    String demand(@Nullable String token, Right right);

    /**
     * Admits a read, as {@link #demand} does; also fails as OVERLOADED above a rate limit.
     *
     * @param host the remote address of the client's connection to the cluster
     */
    default Caller reader(@Nullable String token, String host, HttpServerRequest request) {
      String name = demand(token, Right.READ);
      return new Caller(name.isEmpty() ? host : name, Long.MAX_VALUE);
    }

    /** Audits a request that was denied or rate-limited. */
    default void refused(
        @Nullable String token, String host, HttpServerRequest request, Refusal refusal) {}
  }
}
