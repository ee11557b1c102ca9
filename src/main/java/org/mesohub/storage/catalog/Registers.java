package org.mesohub.storage.catalog;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;
import org.mesohub.proto.internal.v1.Entry;
import org.mesohub.proto.internal.v1.Register;
import org.mesohub.proto.internal.v1.SetRegister;
import org.mesohub.storage.catalog.Catalogue.Transition;
import org.pcollections.TreePMap;

/**
 * Small replicated key-value entries, such as progress markers and settings made at run time.
 * Updates are by compare-and-set, so one of two concurrent updates of a value fails. They belong to
 * this cluster: a copy of the catalogue has {@link #only} those that describe its rows.
 *
 * @param epoch version of the value that was set last; rises with each
 * @param byName ascending
 */
public record Registers(long epoch, TreePMap<String, Value> byName) {
  public static final int VALUE_BYTES_MAX = 64 << 10;

  /** Names and values of all together: they are in every snapshot. */
  public static final int BYTES_MAX = 4 << 20;

  /** Name of the random value by which peers recognize that a cluster has another history. */
  public static final String CLUSTER_IDENTITY = "cluster/identity";

  /** Prefix of the registers that hold settings. */
  public static final String SETTINGS = "setting/";

  static final Registers EMPTY = new Registers(0, TreePMap.empty());

  /**
   * The value of a register.
   *
   * @param version above that of every value before, of any register
   */
  public record Value(long version, ByteString bytes) {}

  /**
   * The entry that sets a register.
   *
   * @param basis version of the value that it takes the place of; 0: there was none
   * @param value empty: the register is gone
   */
  public static Entry.Builder entry(String name, long basis, ByteString value) {
    return Entry.newBuilder()
        .setSetRegister(SetRegister.newBuilder().setName(name).setBasis(basis).setValue(value));
  }

  /** The command that replaces the current value of a register. */
  public SetRegister change(String name, ByteString value) {
    Value old = byName.get(name);
    return entry(name, old == null ? 0 : old.version, value).getSetRegister();
  }

  /** The value of a register; null: there is none. */
  public @Nullable Value get(String name) {
    return byName.get(name);
  }

  /** The registers whose names begin alike, ascending. */
  public SortedMap<String, Value> startingWith(String prefix) {
    return byName.subMap(prefix, true, prefix + Character.MAX_VALUE, false);
  }

  /** Those whose names begin in one of some ways. */
  public Registers only(List<String> prefixes) {
    TreePMap<String, Value> some = TreePMap.empty();
    for (String prefix : prefixes) {
      some = some.plusAll(startingWith(prefix));
    }
    return some.isEmpty() ? EMPTY : new Registers(epoch, some);
  }

  static Transition set(CatalogueState state, SetRegister command) {
    Registers now = state.registers();
    String name = command.getName();
    Value old = now.byName.get(name);
    if (command.getBasis() != (old == null ? 0 : old.version)) {
      return Catalogue.conflict(state, "register " + name + " was set concurrently");
    }
    ByteString value = command.getValue();
    TreePMap<String, Value> next =
        value.isEmpty()
            ? now.byName.minus(name)
            : now.byName.plus(name, new Value(now.epoch + 1, value));
    if (name.isEmpty() || value.size() > VALUE_BYTES_MAX) {
      return Catalogue.refused(
          state,
          "INVALID",
          "register '%s' cannot store %,d bytes: it needs a name, and the limit is %,d"
              .formatted(name, value.size(), VALUE_BYTES_MAX));
    }
    if (!value.isEmpty() && bytes(next) > BYTES_MAX) {
      return Catalogue.refused(
          state,
          "INVALID",
          "the cluster's registers would exceed %,d bytes in total".formatted(BYTES_MAX));
    }
    return Catalogue.done(state.withRegisters(new Registers(now.epoch + 1, next)));
  }

  private static long bytes(TreePMap<String, Value> byName) {
    long bytes = 0;
    for (var register : byName.entrySet()) {
      bytes += register.getKey().length() + register.getValue().bytes.size();
    }
    return bytes;
  }

  List<Register> toProto() {
    return byName.entrySet().stream()
        .map(register ->
            Register.newBuilder()
                .setName(register.getKey())
                .setVersion(register.getValue().version)
                .setValue(register.getValue().bytes)
                .build())
        .toList();
  }

  static Registers fromProto(long epoch, List<Register> registers) {
    TreePMap<String, Value> byName = TreePMap.empty();
    for (Register register : registers) {
      byName =
          byName.plus(register.getName(), new Value(register.getVersion(), register.getValue()));
    }
    return new Registers(epoch, byName);
  }
}
