package org.mesohub.node.warmup;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ForkJoinWorkerThread;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.slf4j.Marker;

/**
 * Drops what the throw-away nodes log. They share their loggers with the real node, so they are
 * recognized by their threads, which all descend from the one that runs the warm-up.
 *
 * <p>Process-wide pools also work for the real node, whoever started their threads. There, only
 * messages that name the warm-up's Raft group are dropped.
 */
final class WarmupLogFilter extends TurboFilter {
  /** The process-wide threads of the JDK, Netty, Ratis and Reactor. */
  private static final Pattern SHARED =
      Pattern.compile(
          "CompletableFutureDelayScheduler|ForkJoinPool.*|globalEventExecutor.*|timer\\d+"
              + "|parallel-\\d+|boundedElastic-.*");

  private static final List<String> RAFT_LOGGERS =
      List.of("org.apache.ratis", "org.mesohub.cluster");

  private final ThreadLocal<Boolean> marked =
      new InheritableThreadLocal<>() {
        @Override
        protected Boolean initialValue() {
          return false;
        }

        @Override
        protected Boolean childValue(Boolean parent) {
          return parent && !isSharedThread();
        }
      };

  private final String raftGroup;

  WarmupLogFilter(String raftGroup) {
    this.raftGroup = raftGroup;
  }

  /** Mutes this thread and those that it starts from now on, until {@link #remove}. */
  void muteCurrentThread() {
    marked.set(true);
    if (LoggerFactory.getILoggerFactory() instanceof LoggerContext loggers) {
      loggers.addTurboFilter(this);
    }
  }

  /** Unmutes this thread, so that it can call back into the real node. */
  void unmuteCurrentThread() {
    marked.remove();
  }

  void remove() {
    if (LoggerFactory.getILoggerFactory() instanceof LoggerContext loggers) {
      loggers.getTurboFilterList().remove(this);
    }
  }

  private static boolean isSharedThread() {
    Thread thread = Thread.currentThread();
    return thread instanceof ForkJoinWorkerThread || SHARED.matcher(thread.getName()).matches();
  }

  @Override
  public FilterReply decide(
      @Nullable Marker marker,
      Logger logger,
      Level level,
      @Nullable String format,
      Object @Nullable [] arguments,
      @Nullable Throwable failure) {
    if (!level.isGreaterOrEqual(logger.getEffectiveLevel())) {
      return FilterReply.NEUTRAL;
    }
    boolean ofWarmup =
        (marked.get() && !isSharedThread())
            || (RAFT_LOGGERS.stream().anyMatch(logger.getName()::startsWith)
                && (format + Arrays.toString(arguments) + failure).contains(raftGroup));
    return ofWarmup ? FilterReply.DENY : FilterReply.NEUTRAL;
  }
}
