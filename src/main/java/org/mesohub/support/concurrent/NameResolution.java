package org.mesohub.support.concurrent;

import io.netty.resolver.AddressResolver;
import io.netty.resolver.AddressResolverGroup;
import io.netty.resolver.InetNameResolver;
import io.netty.util.NetUtil;
import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.internal.resolver.NameResolver;
import java.lang.reflect.Field;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.security.Security;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.function.Function;

/**
 * Makes Vert.x resolve names as every other program on the host does. Its own resolver knows only
 * DNS and {@code /etc/hosts}, and so misses mDNS, LDAP and WINS; its alternative blocks the event
 * loop.
 */
public final class NameResolution {
  /** Lets a new connection find a host that has moved. The JVM's defaults are 30 s and 10 s. */
  private static final String CACHE_SECONDS = "1";

  private static final Executor LOOKUPS =
      Executors.newCachedThreadPool(work -> Threads.daemon("mesohub-names", work));

  /** One lookup of a name at a time, so that a silent name server ties up few threads. */
  private static final Map<String, CompletableFuture<List<InetAddress>>> RUNNING =
      new ConcurrentHashMap<>();

  private NameResolution() {}

  /** Shortens the JVM's cache of names. It has an effect only before the first lookup. */
  public static void followChanges() {
    Security.setProperty("networkaddress.cache.ttl", CACHE_SECONDS);
    Security.setProperty("networkaddress.cache.negative.ttl", CACHE_SECONDS);
  }

  /** Applies to the connections that the instance opens from now on; returns the instance. */
  public static Vertx bySystem(Vertx vertx) {
    try {
      Field group = NameResolver.class.getDeclaredField("resolverGroup");
      group.setAccessible(true);
      group.set(((VertxInternal) vertx).nameResolver(), new SystemResolvers());
      return vertx;
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("this version of Vert.x has another name resolver", e);
    }
  }

  private static CompletableFuture<List<InetAddress>> lookUp(String host) {
    var mine = new CompletableFuture<List<InetAddress>>();
    CompletableFuture<List<InetAddress>> earlier = RUNNING.putIfAbsent(host, mine);
    if (earlier != null) {
      return earlier;
    }
    Runnable lookup =
        () -> {
          try {
            mine.complete(List.of(InetAddress.getAllByName(host)));
          } catch (UnknownHostException | RuntimeException e) {
            mine.completeExceptionally(e);
          } finally {
            RUNNING.remove(host);
          }
        };
    if (NetUtil.isValidIpV4Address(host) || NetUtil.isValidIpV6Address(host)) {
      lookup.run();
    } else {
      LOOKUPS.execute(lookup);
    }
    return mine;
  }

  private static final class SystemResolvers extends AddressResolverGroup<InetSocketAddress> {
    @Override
    protected AddressResolver<InetSocketAddress> newResolver(EventExecutor loop) {
      return new InetNameResolver(loop) {
        @Override
        protected void doResolve(String host, Promise<InetAddress> result) {
          complete(host, result, all -> all.get(0));
        }

        @Override
        protected void doResolveAll(String host, Promise<List<InetAddress>> result) {
          complete(host, result, all -> all);
        }
      }.asAddressResolver();
    }

    private static <T> void complete(
        String host, Promise<T> result, Function<List<InetAddress>, T> choice) {
      var unused =
          lookUp(host)
              .handle((all, failure) ->
                  failure == null
                      ? result.trySuccess(choice.apply(all))
                      : result.tryFailure(failure));
    }
  }
}
