package org.mesohub.http;

import io.vertx.core.http.HttpServerRequest;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.Internal;
import org.mesohub.api.Caller;
import org.mesohub.api.ClusterApi;
import org.mesohub.api.FederationApi;
import org.mesohub.api.NodeApi;
import org.mesohub.api.Refusal;
import org.mesohub.api.Right;
import org.mesohub.api.access.NetworkDescriptions;
import org.mesohub.proto.v1.SiteSetting;
import org.mesohub.query.cache.ResultCache;
import org.mesohub.query.question.Owners;
import org.mesohub.support.heap.HeapPlan;

/**
 * The services that HTTP routes share. Create one with {@link #builder}: new components get no
 * public constructor.
 *
 * @param guard limits the memory, disk space and streams of each client
 * @param crowded whether requests are waiting for resources that others hold
 * @param alone whether this cluster currently has no peers whose rows a response could include
 * @param clockMicros the current time in microseconds since 1970
 * @param cluster null for a single node
 * @param federation null without federation
 * @param results null to neither cache nor coalesce responses
 * @param partialAllowed whether responses may lack rows of other clusters unless the request says
 *     otherwise
 * @param networks a response that shows a description must have it in its cache key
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
    MapTiles mapTiles,
    NetworkDescriptions networks,
    Owners owners,
    Supplier<SiteSetting> site) {
  /** The header in which a proxying node passes the client's address to the leader. */
  public static final String CALLER_HOST = "mesohub-host";

  @Internal
  public Web {}

  /** Without descriptions of networks. */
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
      boolean partialAllowed,
      MapTiles mapTiles) {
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
        mapTiles,
        NetworkDescriptions.NONE,
        Owners.NONE,
        SiteSetting::getDefaultInstance);
  }

  /** Without map tiles. */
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

  /** Without map tiles, and with partial responses only on request. */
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

  /** With the defaults of {@link #builder}. */
  public Web(NodeApi node, Access access, LongSupplier clockMicros) {
    this(
        node,
        access,
        new WebGuard(HeapPlan.HEAP_BYTES),
        () -> false,
        () -> true,
        clockMicros,
        null,
        null,
        null);
  }

  /** Starts with the services of a single node without peers, result cache or map tiles. */
  public static Builder builder(NodeApi node, Access access, LongSupplier clockMicros) {
    return new Builder(new Web(node, access, clockMicros));
  }

  /** Sets the optional components of a {@link Web}, which documents them. */
  public static final class Builder {
    private final Web base;
    private WebGuard guard;
    private BooleanSupplier crowded;
    private BooleanSupplier alone;
    private @Nullable ClusterApi cluster;
    private @Nullable FederationApi federation;
    private @Nullable ResultCache results;
    private boolean partialAllowed;
    private MapTiles mapTiles = MapTiles.NONE;
    private NetworkDescriptions networks = NetworkDescriptions.NONE;
    private Owners owners = Owners.NONE;
    private Supplier<SiteSetting> site = SiteSetting::getDefaultInstance;

    private Builder(Web base) {
      this.base = base;
      guard = base.guard;
      crowded = base.crowded;
      alone = base.alone;
    }

    public Builder limits(WebGuard guard, BooleanSupplier crowded) {
      this.guard = guard;
      this.crowded = crowded;
      return this;
    }

    public Builder cluster(@Nullable ClusterApi cluster) {
      this.cluster = cluster;
      return this;
    }

    public Builder federation(
        FederationApi federation, BooleanSupplier alone, boolean partialAllowed) {
      this.federation = federation;
      this.alone = alone;
      this.partialAllowed = partialAllowed;
      return this;
    }

    public Builder results(ResultCache results) {
      this.results = results;
      return this;
    }

    public Builder mapTiles(MapTiles mapTiles) {
      this.mapTiles = mapTiles;
      return this;
    }

    public Builder networks(NetworkDescriptions networks) {
      this.networks = networks;
      return this;
    }

    public Builder owners(Owners owners) {
      this.owners = owners;
      return this;
    }

    public Builder site(Supplier<SiteSetting> site) {
      this.site = site;
      return this;
    }

    public Web build() {
      return new Web(
          base.node,
          base.access,
          guard,
          crowded,
          alone,
          base.clockMicros,
          cluster,
          federation,
          results,
          partialAllowed,
          mapTiles,
          networks,
          owners,
          site);
    }
  }

  /** Authentication and authorization. Callable from any thread; never blocks. */
  public interface Access {
    /**
     * Returns the name of a token's principal, or an empty one if the node requires no tokens.
     * Throws UNAUTHENTICATED or FORBIDDEN unless the principal has the right.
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

    /** The rights of a valid token, or of callers without one. */
    default Set<Right> rights(@Nullable String token) {
      return Set.of(Right.READ);
    }

    /**
     * The networks that the metrics may name. Throws UNAUTHENTICATED or FORBIDDEN unless a token,
     * or none, may read the metrics.
     */
    default Predicate<String> scrape(@Nullable String token) {
      return network -> true;
    }

    /** Audits a request that was denied or rate-limited. */
    default void refused(
        @Nullable String token, String host, HttpServerRequest request, Refusal refusal) {}
  }
}
