package org.mesohub.node.jvm;

import com.sun.management.HotSpotDiagnosticMXBean;
import com.sun.management.VMOption;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.management.ManagementFactory;
import java.lang.reflect.Field;
import sun.misc.Unsafe;

/**
 * Sets flags in a JVM that was started without them, so that a node behaves alike under {@code java
 * -jar} and every launcher. This works only for flags that HotSpot reads each time that it needs
 * them.
 *
 * <p>The management interface refuses to set most flags. So a flag is found as the Serviceability
 * Agent finds it, through the tables {@code gHotSpotVMStructs} and {@code gHotSpotVMTypes} that the
 * JVM exports to describe its own layout. No offset is assumed, and the management interface
 * confirms the result. All methods throw if this JVM's internals are not as expected.
 */
public final class JvmFlags {
  private static final String FLAG_TYPE = "JVMFlag";

  private final Unsafe memory;
  private final MethodHandle findSymbol;

  private JvmFlags() throws ReflectiveOperationException {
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

  /** Turns on a boolean flag. */
  public static void enable(String name) throws ReflectiveOperationException {
    if (!Boolean.parseBoolean(option(name).getValue())) {
      var flags = new JvmFlags();
      flags.memory.putByte(flags.address(name), (byte) 1);
      confirm(name, "true");
    }
  }

  /** Sets a numeric flag, unless the JVM's options set it. */
  public static void setDefault(String name, int value) throws ReflectiveOperationException {
    VMOption before = option(name);
    if (before.getOrigin() != VMOption.Origin.DEFAULT) {
      return;
    }
    var flags = new JvmFlags();
    long address = flags.address(name);
    // A flag has four or eight bytes, so the first four must be the ones that hold its value.
    if (!Integer.toString(flags.memory.getInt(address)).equals(before.getValue())) {
      throw new IllegalStateException(name + " is not stored as expected");
    }
    flags.memory.putInt(address, value);
    confirm(name, Integer.toString(value));
  }

  private static VMOption option(String name) {
    return ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class).getVMOption(name);
  }

  private static void confirm(String name, String value) {
    if (!option(name).getValue().equals(value)) {
      throw new IllegalStateException(name + " did not become " + value);
    }
  }

  /** The address of a flag's value. */
  private long address(String name) {
    long flags = memory.getAddress(field("flags", "Address"));
    long count = memory.getAddress(field("numFlags", "Address"));
    long nameOffset = field("_name", "Offset");
    long valueOffset = field("_addr", "Offset");
    long size = flagSize();
    for (long flag = flags; flag < flags + count * size; flag += size) {
      if (isText(memory.getAddress(flag + nameOffset), name)) {
        return memory.getAddress(flag + valueOffset);
      }
    }
    throw new IllegalStateException("the JVM does not describe the flag " + name);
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
