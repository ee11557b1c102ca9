package org.mesohub;

import java.lang.reflect.Field;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.util.TimeDuration;

/**
 * Shortens the interval at which Ratis' log writer polls its queue, for all logs of this JVM. The
 * writer notices a shutdown only between two polls, so that closing an idle log takes up to a
 * second. Ratis has no setting for the interval, which affects nothing else.
 */
public final class RatisPolling {
  private static final long INTERVAL_MS = 50;

  private RatisPolling() {}

  /** Idempotent. Fails if a release of Ratis has renamed the constant or shares it. */
  public static void shorten() {
    try {
      Class<?> writer =
          Class.forName("org.apache.ratis.server.raftlog.segmented.SegmentedRaftLogWorker");
      Object interval = field(writer, "ONE_SECOND").get(null);
      if (interval == TimeDuration.ONE_SECOND) {
        throw new IllegalStateException("the log writer of Ratis shares its polling interval");
      }
      // The unit first, so that a running writer never sees a longer interval.
      field(TimeDuration.class, "unit").set(interval, TimeUnit.MILLISECONDS);
      field(TimeDuration.class, "duration").setLong(interval, INTERVAL_MS);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("the log writer of Ratis has changed", e);
    }
  }

  private static Field field(Class<?> type, String name) throws NoSuchFieldException {
    Field field = type.getDeclaredField(name);
    field.setAccessible(true);
    return field;
  }
}
