package org.mesohub.api.settings;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.mesohub.observation.station.Disclosure;
import org.mesohub.observation.station.Disclosures;
import org.mesohub.proto.internal.v1.CopyGuard;
import org.mesohub.proto.internal.v1.SetRegister;
import org.mesohub.storage.catalog.Registers;

/**
 * What this cluster's readers get of its copies of partners' networks. A guard stays for ever, so
 * it outlasts the share and the partnership. A copy without one is read whole. Thread-safe.
 */
public final class GuardedCopies implements Supplier<Disclosures> {
  /** Prefix of the registers of the guards; the name of the copy follows. */
  public static final String PREFIX = "copy-guard/";

  private final Supplier<Registers> registers;
  private volatile Map.Entry<Long, Disclosures> byEpoch = Map.entry(-1L, Disclosures.WHOLE);

  public GuardedCopies(Supplier<Registers> registers) {
    this.registers = registers;
  }

  @Override
  public Disclosures get() {
    Registers now = registers.get();
    Map.Entry<Long, Disclosures> known = byEpoch;
    if (known.getKey() != now.epoch()) {
      var shown = new HashMap<String, Disclosure>();
      in(now).forEach((network, guard) -> shown.put(network, disclosure(guard)));
      known = Map.entry(now.epoch(), new Disclosures(shown, Disclosure.WHOLE));
      byEpoch = known;
    }
    return known.getValue();
  }

  private static Disclosure disclosure(CopyGuard guard) {
    return StoredDisclosures.read(
            guard.getShown().toBuilder().addAllAttributes(guard.getOwnAttributesList()).build())
        .as(guard.getPresentOnly() ? Disclosure.Guard.PRESENT_ONLY : Disclosure.Guard.COPY);
  }

  /** The guards by the names of their copies. */
  public static SortedMap<String, CopyGuard> in(Registers registers) {
    var guards = new TreeMap<String, CopyGuard>();
    for (var register : registers.startingWith(PREFIX).entrySet()) {
      try {
        guards.put(
            register.getKey().substring(PREFIX.length()),
            CopyGuard.parseFrom(register.getValue().bytes()));
      } catch (InvalidProtocolBufferException e) {
        throw new IllegalStateException("the register " + register.getKey() + " is damaged", e);
      }
    }
    return guards;
  }

  /** Gives a renamed copy its guard. The former name keeps it, for reads of earlier snapshots. */
  public static SetRegister renaming(Registers registers, String network, String name) {
    Registers.Value guard = registers.get(PREFIX + network);
    guard = guard == null ? registers.get(PREFIX + name) : guard;
    return registers.change(PREFIX + name, guard == null ? ByteString.EMPTY : guard.bytes());
  }
}
