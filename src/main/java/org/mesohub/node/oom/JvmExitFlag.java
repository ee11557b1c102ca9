package org.mesohub.node.oom;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.management.ManagementFactory;
import java.lang.reflect.Field;
import sun.misc.Unsafe;

/**
 * Turns on {@code -XX:+ExitOnOutOfMemoryError} in a JVM that was started without it.
 *
 * <p>HotSpot reads the flag when memory runs out, but its management interface refuses to set it,
 * and no Java API reports an error that was caught. So the flag is found as the Serviceability
 * Agent finds it, through the tables {@code gHotSpotVMStructs} and {@code gHotSpotVMTypes} that the
 * JVM exports to describe its own layout. No offset is assumed, one byte is written, and the
 * management interface confirms the result.
 */
final class JvmExitFlag {
  private static final String NAME = "ExitOnOutOfMemoryError";
  private static final String FLAG_TYPE = "JVMFlag";

  private final Unsafe memory;
  private final MethodHandle findSymbol;

  private JvmExitFlag() throws ReflectiveOperationException {
    Field instance = Unsafe.class.getDeclaredField("theUnsafe");
    instance.setAccessible(true);
    memory = (Unsafe) instance.get(null);
    MethodHandles.lookup(); // initializes the field below
    Field trusted = MethodHandles.Lookup.class.getDeclaredField("IMPL_LOOKUP");
    findSymbol =
        findSymbol(
            (MethodHandles.Lookup)
                memory.getObject(
                    memory.staticFieldBase(trusted), memory.staticFieldOffset(trusted)));
  }

  /** Looks a name up in the JDK's own native libraries, and so in the JVM that they link to. */
  private static MethodHandle findSymbol(MethodHandles.Lookup lookup)
      throws ReflectiveOperationException {
    Class<?> loader = Class.forName("jdk.internal.loader.BootLoader");
    Class<?> libraries = Class.forName("jdk.internal.loader.NativeLibraries");
    return MethodHandles.foldArguments(
        lookup.findVirtual(libraries, "find", MethodType.methodType(long.class, String.class)),
        lookup.findStatic(loader, "getNativeLibraries", MethodType.methodType(libraries)));
  }

  /** Does nothing if the flag is set. Throws if this JVM's internals are not as expected. */
  static void enable() throws ReflectiveOperationException {
    if (isEnabled()) {
      return;
    }
    new JvmExitFlag().set();
    if (!isEnabled()) {
      throw new IllegalStateException(NAME + " is still off");
    }
  }

  private static boolean isEnabled() {
    return Boolean.parseBoolean(
        ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class)
            .getVMOption(NAME)
            .getValue());
  }

  private void set() {
    long flags = memory.getAddress(field("flags", "Address"));
    long count = memory.getAddress(field("numFlags", "Address"));
    long nameOffset = field("_name", "Offset");
    long valueOffset = field("_addr", "Offset");
    long size = flagSize();
    for (long flag = flags; flag < flags + count * size; flag += size) {
      if (isText(memory.getAddress(flag + nameOffset), NAME)) {
        memory.putByte(memory.getAddress(flag + valueOffset), (byte) 1);
        return;
      }
    }
  }

  /**
   * Returns the location of a field of {@code JVMFlag}.
   *
   * @param column {@code Address} for a static field, {@code Offset} for an instance field
   */
  private long field(String name, String column) {
    long type = constant("gHotSpotVMStructEntryTypeNameOffset");
    long field = constant("gHotSpotVMStructEntryFieldNameOffset");
    long stride = constant("gHotSpotVMStructEntryArrayStride");
    for (long entry = constant("gHotSpotVMStructs");
        memory.getAddress(entry + type) != 0;
        entry += stride) {
      if (isText(memory.getAddress(entry + type), FLAG_TYPE)
          && isText(memory.getAddress(entry + field), name)) {
        return memory.getLong(entry + constant("gHotSpotVMStructEntry" + column + "Offset"));
      }
    }
    throw new IllegalStateException("the JVM does not describe " + FLAG_TYPE + "::" + name);
  }

  private long flagSize() {
    long type = constant("gHotSpotVMTypeEntryTypeNameOffset");
    long stride = constant("gHotSpotVMTypeEntryArrayStride");
    for (long entry = constant("gHotSpotVMTypes");
        memory.getAddress(entry + type) != 0;
        entry += stride) {
      if (isText(memory.getAddress(entry + type), FLAG_TYPE)) {
        return memory.getLong(entry + constant("gHotSpotVMTypeEntrySizeOffset"));
      }
    }
    throw new IllegalStateException("the JVM does not describe " + FLAG_TYPE);
  }

  /** The value of a 64-bit variable that the JVM exports. */
  private long constant(String symbol) {
    long address;
    try {
      address = (long) findSymbol.invokeExact(symbol);
    } catch (Throwable e) {
      throw new IllegalStateException("cannot look up " + symbol, e);
    }
    if (address == 0 || memory.addressSize() != Long.BYTES) {
      throw new IllegalStateException("the JVM exports no 64-bit " + symbol);
    }
    return memory.getLong(address);
  }

  /** Whether the C string at an address equals the text. Stops reading at the first mismatch. */
  private boolean isText(long address, String text) {
    if (address == 0) {
      return false;
    }
    for (int i = 0; i < text.length(); i++) {
      if (memory.getByte(address + i) != text.charAt(i)) {
        return false;
      }
    }
    return memory.getByte(address + text.length()) == 0;
  }
}
