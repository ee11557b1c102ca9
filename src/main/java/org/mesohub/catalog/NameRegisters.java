package org.mesohub.catalog;

import org.mesohub.Internal;
import com.google.protobuf.InvalidProtocolBufferException;
import java.util.Map;
import java.util.HashMap;
import org.mesohub.proto.internal.v1.NameSetting;

/** The settings that name this cluster and its renamed networks. */
@Internal(shared = true)
public final class NameRegisters {
  /** The register of the name of a cluster whose id was generated. */
  public static final String CLUSTER = Registers.SETTINGS + "cluster/name";

  /** Prefix of the registers with the current name of a network; a former name follows. */
  public static final String FORMER = Registers.SETTINGS + "network-name/";

  private NameRegisters() {}

  /** The name that the cluster was given, else its id. */
  public static String cluster(Registers registers, String id) {
    Registers.Value given = registers.get(CLUSTER);
    return given == null ? id : name(given);
  }

  /** The current names of renamed networks, by each former name. */
  public static Map<String, String> former(Registers registers) {
    var current = new HashMap<String, String>();
    registers.startingWith(FORMER).forEach((register, value) -> current.put(register.substring(FORMER.length()), name(value)));
    return Map.copyOf(current);
  }

  private static String name(Registers.Value value) {
    try {
      return NameSetting.parseFrom(value.bytes()).getName();
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalStateException("the register of a name is damaged", e);
    }
  }
}
