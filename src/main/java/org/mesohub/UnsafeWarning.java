package org.mesohub;

import java.lang.reflect.Field;

/**
 * Suppresses the warning that JDK 24 and later print at the first memory access through {@code
 * sun.misc.Unsafe} (JEP 498), which Protobuf, Hazelcast and the out-of-memory exit all need.
 *
 * <p>A jar's manifest cannot set {@code --sun-misc-unsafe-memory-access=allow}, and older JDKs
 * reject that option, so the warning is marked as already printed. The option's values {@code
 * debug} and {@code deny} keep their effect.
 */
final class UnsafeWarning {
  private static final int FIRST_JDK = 24;

  private UnsafeWarning() {}

  static void suppress() {
    if (Runtime.version().feature() < FIRST_JDK) {
      return;
    }
    try {
      Field warned = Class.forName("sun.misc.Unsafe").getDeclaredField("memoryAccessWarned");
      warned.setAccessible(true);
      warned.setBoolean(null, true);
    } catch (ReflectiveOperationException | RuntimeException ignored) {
      // A JDK without that field prints the warning, which is harmless.
    }
  }
}
