package org.mesohub.storage.catalog;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.mesohub.proto.internal.v1.NameSetting;
import org.mesohub.proto.internal.v1.SetRegister;

/** The settings that name this cluster and its renamed networks. */
public final class NameRegisters {
  /** The register of the name of a cluster whose id was generated. */
  public static final String CLUSTER = Registers.SETTINGS + "cluster/name";

  /** Prefix of the registers with the current name of a network; a former name follows. */
  public static final String FORMER = Registers.SETTINGS + "network-name/";

  /** The register of the commit of the last rename of a network, as decimal text. */
  private static final String RENAMED = "network-renamed";

  private NameRegisters() {}

  /** The name that the cluster was given, else its id. */
  public static String cluster(Registers registers, String id) {
    Registers.Value given = registers.get(CLUSTER);
    return given == null ? id : name(given);
  }

  /** The current names of renamed networks, by each former name. */
  public static Map<String, String> former(Registers registers) {
    var current = new HashMap<String, String>();
    registers
        .startingWith(FORMER)
        .forEach(
            (register, value) -> current.put(register.substring(FORMER.length()), name(value)));
    return Map.copyOf(current);
  }

  /** The commit of the last rename of a network; 0 for none. */
  public static long lastRename(Registers registers) {
    Registers.Value commit = registers.get(RENAMED);
    return commit == null ? 0 : Long.parseLong(commit.bytes().toStringUtf8());
  }

  /** Why a change of some networks must be repeated; null if none of them has been renamed. */
  public static @Nullable String outdated(Registers registers, Collection<String> networks) {
    for (String network : networks) {
      Registers.Value current = registers.get(FORMER + network);
      if (current != null) {
        return "network %s was renamed to %s meanwhile; try again"
            .formatted(network, name(current));
      }
    }
    return null;
  }

  /** The changes that record a rename as the last commit of a state. */
  static List<SetRegister> changes(CatalogueState state, NetworkRename rename) {
    var values = new TreeMap<String, ByteString>();
    if (!rename.isOfCopy()) {
      values.putAll(aliases(state.registers(), rename));
    }
    values.put(FORMER + rename.to(), ByteString.EMPTY);
    values.put(RENAMED, ByteString.copyFromUtf8(Long.toString(state.commit())));
    return values.entrySet().stream()
        .map(one -> state.registers().change(one.getKey(), one.getValue()))
        .toList();
  }

  /**
   * The values of the registers by which all earlier names of a network mean its new one. The old
   * name comes last, because its alias marks the change as complete.
   */
  public static Map<String, ByteString> aliases(Registers registers, NetworkRename rename) {
    ByteString current = NameSetting.newBuilder().setName(rename.to()).build().toByteString();
    var values = new LinkedHashMap<>(Map.of(FORMER + rename.to(), ByteString.EMPTY));
    former(registers).entrySet().stream()
        .filter(earlier -> earlier.getValue().equals(rename.from()))
        .forEach(earlier -> values.putIfAbsent(FORMER + earlier.getKey(), current));
    values.put(FORMER + rename.from(), current);
    return values;
  }

  private static String name(Registers.Value value) {
    try {
      return NameSetting.parseFrom(value.bytes()).getName();
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalStateException("the register of a name is damaged", e);
    }
  }
}
