package org.mesohub.node;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.encoder.PatternLayoutEncoder;
import ch.qos.logback.classic.spi.Configurator;
import ch.qos.logback.classic.spi.ConfiguratorRank;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.IThrowableProxy;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.filter.Filter;
import ch.qos.logback.core.joran.spi.ConsoleTarget;
import ch.qos.logback.core.spi.ContextAwareBase;
import ch.qos.logback.core.spi.FilterReply;

/**
 * Logging of a node, set up by code because parsing XML for it takes a sixth of the start. Found by
 * logback through its service file; an operator's own {@code -Dlogback.configurationFile=…} goes
 * before it.
 */
@ConfiguratorRank(ConfiguratorRank.CUSTOM_HIGH_PRIORITY)
public final class Logging extends ContextAwareBase implements Configurator {
  private static final String PATTERN =
      "%d{yyyy-MM-dd'T'HH:mm:ss.SSSXXX} %-5level %logger{0} %msg%n";

  /** Held, or its level would be collected with it. */
  private static final java.util.logging.Logger CACHE_LOADS =
      java.util.logging.Logger.getLogger("com.github.benmanes.caffeine.cache.LocalAsyncCache");

  @Override
  public ExecutionStatus configure(LoggerContext context) {
    if (System.getProperty("logback.configurationFile") != null) {
      return ExecutionStatus.INVOKE_NEXT_IF_ANY;
    }
    var encoder = new PatternLayoutEncoder();
    encoder.setContext(context);
    encoder.setPattern(PATTERN);
    encoder.start();
    var stderr = new ConsoleAppender<ILoggingEvent>();
    stderr.setContext(context);
    stderr.setName("stderr");
    stderr.setTarget(ConsoleTarget.SystemErr.getName());
    stderr.setEncoder(encoder);
    stderr.addFilter(new LateFailures());
    stderr.start();
    context.getLogger("ROOT").setLevel(Level.WARN);
    context.getLogger("ROOT").addAppender(stderr);
    context.getLogger("org.mesohub").setLevel(Level.INFO);
    // A peer that is down: the bus tells at every heartbeat, its watchdog once.
    context.getLogger("io.vertx.core.eventbus.impl.clustered").setLevel(Level.ERROR);
    // A connection that ends: the frameworks tell of every call on it, whoever uses it once.
    context.getLogger("io.vertx.core.net.impl.ConnectionBase").setLevel(Level.OFF);
    context.getLogger("io.vertx.core.http.impl.HttpClientRequestImpl").setLevel(Level.OFF);
    context.getLogger("io.netty.handler.codec.http2.DefaultHttp2Connection").setLevel(Level.OFF);
    // A member that leaves: Hazelcast tells of every operation under way, its members list once.
    context.getLogger("com.hazelcast.spi.impl.operationservice").setLevel(Level.ERROR);
    // A memcached that is down: the client tells at every try to connect, its user once.
    context.getLogger("net.rubyeye.xmemcached").setLevel(Level.OFF);
    context.getLogger("com.google.code.yanf4j").setLevel(Level.OFF);
    // A chunk that cannot be had: the cache prints the stack of every try, its reader tells why.
    CACHE_LOADS.setLevel(java.util.logging.Level.OFF);
    return ExecutionStatus.DO_NOT_INVOKE_NEXT_IF_ANY;
  }

  /**
   * Leaves out what Vert.x says when a write fails on a connection that has just ended, and it
   * tells whoever waits for the write twice. Mended in 5.0.13.
   */
  static final class LateFailures extends Filter<ILoggingEvent> {
    @Override
    public FilterReply decide(ILoggingEvent event) {
      IThrowableProxy failure = event.getThrowableProxy();
      return failure != null
              && event.getLoggerName().equals("io.vertx.core.impl.ContextImpl")
              && "Promise already completed".equals(failure.getMessage())
          ? FilterReply.DENY
          : FilterReply.NEUTRAL;
    }
  }
}
