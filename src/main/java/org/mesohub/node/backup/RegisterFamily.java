package org.mesohub.node.backup;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.settings.BackupPolicy;
import org.mesohub.api.settings.Settings;

/** The registers with one prefix, the type of their values, and how they are backed up. */
record RegisterFamily<T extends Message>(String prefix, Parser<T> parser, BackupPolicy<T> policy) {

  static <T extends Message> RegisterFamily<T> of(Settings.Kind<T> kind) {
    return new RegisterFamily<>(kind.register(""), kind.parser(), kind.backup());
  }

  /** The values among some registers, by the part of the name that follows the prefix. */
  SortedMap<String, T> in(Map<String, ByteString> registers) {
    var values = new TreeMap<String, T>();
    registers.forEach((name, bytes) -> {
      if (name.startsWith(prefix)) {
        values.put(name.substring(prefix.length()), parse(name, bytes));
      }
    });
    return values;
  }

  private T parse(String name, ByteString bytes) {
    try {
      return parser.parseFrom(bytes);
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalStateException("the register " + name + " is damaged", e);
    }
  }

  /** Replaces each value among some registers; null removes it. */
  void replaceIn(Map<String, ByteString> registers, Function<T, @Nullable T> change) {
    in(registers)
        .forEach((name, value) -> {
          T next = change.apply(value);
          if (next == null) {
            registers.remove(prefix + name);
          } else if (!next.equals(value)) {
            registers.put(prefix + name, next.toByteString());
          }
        });
  }

  /** Removes the plain secrets from some registers, and returns a line that names them, if any. */
  Optional<String> removeSecrets(Map<String, ByteString> registers) {
    BackupPolicy.Secrets<T> secrets = policy.secrets();
    if (secrets == null) {
      return Optional.empty();
    }
    SortedMap<String, T> changed = in(registers);
    changed.values().removeIf(value -> value.equals(secrets.removal().apply(value)));
    replaceIn(registers, secrets.removal());
    return changed.isEmpty()
        ? Optional.empty()
        : Optional.of(secrets.omission().formatted(policy.names(changed)));
  }

  /** A line with the label and the names among some registers; empty if there are none. */
  Optional<String> describe(Map<String, ByteString> registers) {
    return policy.describe(in(registers));
  }
}
