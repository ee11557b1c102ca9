package org.mesohub.node;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.Configurator;
import ch.qos.logback.classic.spi.ConfiguratorRank;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.IThrowableProxy;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.filter.Filter;
import ch.qos.logback.core.spi.ContextAwareBase;
import ch.qos.logback.core.spi.FilterReply;
import java.util.List;
import java.util.Locale;
import org.mesohub.api.config.NodeConfig;
import org.mesohub.node.log.AuditFile;
import org.mesohub.node.log.JulBridge;
import org.mesohub.node.log.StandardError;
import org.mesohub.node.log.StderrAppender;
import org.mesohub.storage.store.StoreException;
import org.slf4j.LoggerFactory;

/**
 * Configures logging in code, because parsing XML would take a sixth of the start-up time. Logback
 * finds this class through its service file; {@code -Dlogback.configurationFile} overrides it.
 */
@ConfiguratorRank(ConfiguratorRank.CUSTOM_HIGH_PRIORITY)
public final class Logging extends ContextAwareBase implements Configurator {
  private static final List<String> LEVELS = List.of("error", "warn", "info", "debug", "trace");

  /** A strong reference: the logger would otherwise be garbage-collected, and lose its level. */
  private static final java.util.logging.Logger CACHE_LOADS =
      java.util.logging.Logger.getLogger("com.github.benmanes.caffeine.cache.LocalAsyncCache");

  private static volatile boolean jsonFormat;

  /**
   * Sets the level and the format of this process's log; may be called again at any time. The audit
   * log stays at INFO, and libraries log no more than warnings. With JSON, lines printed to
   * standard error become JSON too. Has no effect with {@code -Dlogback.configurationFile}.
   *
   * @param level error, warn, info, debug or trace
   * @throws IllegalArgumentException for any other level; nothing is changed then
   */
  public static synchronized void apply(String level, boolean json) {
    if (!LEVELS.contains(level.toLowerCase(Locale.ROOT))) {
      throw new IllegalArgumentException(
          "unknown log level '%s'; use one of %s".formatted(level, String.join(", ", LEVELS)));
    }
    if (!isOverridden() && LoggerFactory.getILoggerFactory() instanceof LoggerContext context) {
      JulBridge.install();
      StandardError.install(Logging::isJson);
      jsonFormat = json;
      setLevel(context, Level.toLevel(level));
    }
  }

  /** Applies a node's settings; throws IllegalStateException if the audit file is not writable. */
  public static void apply(NodeConfig.Log settings) {
    AuditFile.use(settings.audit());
    apply(settings.level(), settings.json());
  }

  /** Whether the log is written as JSON. */
  public static boolean isJson() {
    return jsonFormat;
  }

  private static boolean isOverridden() {
    return System.getProperty("logback.configurationFile") != null;
  }

  private static void setLevel(LoggerContext context, Level level) {
    context.getLogger("org.mesohub.audit").setLevel(Level.INFO);
    context.getLogger("org.mesohub").setLevel(level);
    context.getLogger("ROOT").setLevel(level.isGreaterOrEqual(Level.WARN) ? level : Level.WARN);
  }

  @Override
  public ExecutionStatus configure(LoggerContext context) {
    if (isOverridden()) {
      return ExecutionStatus.INVOKE_NEXT_IF_ANY;
    }
    var stderr = new StderrAppender(Logging::isJson);
    stderr.setContext(context);
    stderr.setName("stderr");
    stderr.addFilter(new LateFailures());
    stderr.addFilter(new OutageEchoes());
    stderr.start();
    context.getLogger("ROOT").addAppender(stderr);
    setLevel(context, Level.INFO);
    // The bus logs every heartbeat to a member that is down; the watchdog logs it once.
    context.getLogger("io.vertx.core.eventbus.impl.clustered").setLevel(Level.ERROR);
    // These log every call on a connection that closes; the connection's user logs it once.
    context.getLogger("io.vertx.core.net.impl.ConnectionBase").setLevel(Level.OFF);
    context.getLogger("io.vertx.core.http.impl.HttpClientRequestImpl").setLevel(Level.OFF);
    // They log each link that a web server refuses or closes; the peer's tracker logs it once.
    context.getLogger("io.vertx.core.http.impl.HttpClientResponseImpl").setLevel(Level.OFF);
    context.getLogger("io.vertx.core.http.impl.HttpClientConnection").setLevel(Level.ERROR);
    context.getLogger("io.netty.handler.codec.http2.DefaultHttp2Connection").setLevel(Level.OFF);
    // It logs every failed attempt to connect; the session logs each cause once.
    context.getLogger("io.vertx.mqtt.impl.MqttClientImpl").setLevel(Level.OFF);
    // Hazelcast logs every operation in flight to a leaving member; the watchdog logs it once.
    context.getLogger("com.hazelcast.spi.impl.operationservice").setLevel(Level.ERROR);
    // Hazelcast warns of every merge and closed connection; the watchdog logs lost members.
    context.getLogger("com.hazelcast.internal.cluster").setLevel(Level.ERROR);
    context.getLogger("com.hazelcast.internal.server.tcp").setLevel(Level.ERROR);
    // Hazelcast warns of DNS spoofing for every host name; members are authenticated on the bus.
    context.getLogger("com.hazelcast.instance.AddressPicker").setLevel(Level.ERROR);
    // The client logs every attempt to connect to a memcached that is down; the cache logs it once.
    context.getLogger("net.rubyeye.xmemcached").setLevel(Level.OFF);
    context.getLogger("com.google.code.yanf4j").setLevel(Level.OFF);
    context.getLogger("remoting").setLevel(Level.OFF);
    // The refusal of a damaged workbook goes to its sender.
    context.getLogger("org.apache.poi").setLevel(Level.OFF);
    // Caffeine logs a stack trace for every failed chunk load; the reader reports the cause.
    CACHE_LOADS.setLevel(java.util.logging.Level.OFF);
    return ExecutionStatus.DO_NOT_INVOKE_NEXT_IF_ANY;
  }

  /**
   * Drops the error that Vert.x logs when a write fails on a connection that has just closed and it
   * completes the write's promise twice.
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

  /**
   * Drops the warnings of work that fails while MongoDB is down; the store logs the outage once.
   */
  static final class OutageEchoes extends Filter<ILoggingEvent> {
    @Override
    public FilterReply decide(ILoggingEvent event) {
      if (!event.getLevel().equals(Level.WARN)
          || event.getLoggerName().startsWith("org.mesohub.storage.store")) {
        return FilterReply.NEUTRAL;
      }
      String text =
          event.getFormattedMessage() + ThrowableProxyUtil.asString(event.getThrowableProxy());
      return text.contains(StoreException.OUTAGE) ? FilterReply.DENY : FilterReply.NEUTRAL;
    }
  }
}
