package org.mesohub.api.settings;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import java.util.Collections;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.cluster.raft.CatalogueLog;
import org.mesohub.proto.internal.v1.Applied;
import org.mesohub.proto.internal.v1.Entry;
import org.mesohub.proto.v1.AlertDefinition;
import org.mesohub.storage.catalog.Registers;
import org.mesohub.support.concurrent.Optimistic;

/** Changes the settings in the replicated log. Thread-safe. */
public final class Settings {
  public static final Kind<AlertDefinition> ALERT_RULES =
      new Kind<>(
          "alert",
          AlertDefinition.parser(),
          BackupPolicy.<AlertDefinition>of(
                  BackupPolicy.Part.MEANING, "alert rules", (name, rule) -> name)
              .withSecrets(
                  rule -> rule.toBuilder().clearWebhook().clearBody().clearMail().build(),
                  "the destinations of the alert rules %s, which fire without messages until they are set again"));

  private final CatalogueLog catalogue;

  /** The settings of one type, each under a name. Thread-safe. */
  public static final class Kind<T extends Message> {
    private final String prefix;
    private final Parser<T> parser;
    private final BackupPolicy<T> backup;

    /** The name is part of the stored format. */
    public Kind(String name, Parser<T> parser, BackupPolicy<T> backup) {
      this.prefix = Registers.SETTINGS + name + "/";
      this.parser = parser;
      this.backup = backup;
    }

    public Parser<T> parser() {
      return parser;
    }

    public BackupPolicy<T> backup() {
      return backup;
    }

    /** The register that stores a setting. */
    public String register(String name) {
      return prefix + name;
    }

    /** All settings of this kind, by name. */
    public SortedMap<String, T> in(Registers registers) {
      var all = new TreeMap<String, T>();
      registers
          .startingWith(prefix)
          .forEach((register, value) -> all.put(register.substring(prefix.length()), parse(value)));
      return Collections.unmodifiableSortedMap(all);
    }

    private T parse(Registers.Value value) {
      try {
        return parser.parseFrom(value.bytes());
      } catch (InvalidProtocolBufferException e) {
        throw new IllegalStateException("a register below " + prefix + " is unreadable", e);
      }
    }
  }

  private record Derived<V>(Registers registers, V value) {}

  public Settings(CatalogueLog catalogue) {
    this.catalogue = catalogue;
  }

  /** The settings of a kind that this node has applied. */
  public <T extends Message> SortedMap<String, T> all(Kind<T> kind) {
    return kind.in(catalogue.state().registers());
  }

  /**
   * Supplies a value that is derived from the applied settings, again only after they change. Cheap
   * enough for every request.
   */
  @SuppressWarnings("ReferenceEquality") // most log entries leave the registers as they are
  public <T extends Message, V> Supplier<V> view(
      Kind<T> kind, Function<SortedMap<String, T>, V> derive) {
    var cache = new AtomicReference<@Nullable Derived<V>>();
    return () -> {
      Registers now = catalogue.state().registers();
      Derived<V> last = cache.get();
      if (last != null && last.registers == now) {
        return last.value;
      }
      V value =
          last != null
                  && last.registers.startingWith(kind.prefix).equals(now.startingWith(kind.prefix))
              ? last.value
              : derive.apply(kind.in(now));
      cache.set(new Derived<>(now, value));
      return value;
    };
  }

  /**
   * Changes a setting atomically, and returns its former value. Blocks; call it on the leader.
   *
   * @param change maps the stored value to the next, where null or an empty message is none. It may
   *     run several times, and refuses by throwing.
   */
  public <T extends Message> @Nullable T update(
      Kind<T> kind, String name, UnaryOperator<@Nullable T> change) {
    String register = kind.register(name);
    var former = new AtomicReference<@Nullable T>();
    boolean done =
        Optimistic.retry(() -> {
          Registers.Value stored = catalogue.confirmed().registers().get(register);
          former.set(stored == null ? null : kind.parse(stored));
          T next = change.apply(former.get());
          return Objects.equals(next, former.get())
              || set(
                  register,
                  stored == null ? 0 : stored.version(),
                  next == null ? ByteString.EMPTY : next.toByteString());
        });
    if (!done) {
      throw ApiException.unavailable(
          register + " is being changed concurrently; nothing was changed, try again");
    }
    return former.get();
  }

  private boolean set(String register, long basis, ByteString value) {
    Applied result =
        catalogue.propose(
            Entry.newBuilder()
                .setSetSetting(Registers.entry(register, basis, value).getSetRegister()));
    if (result.hasRefused()) {
      throw ApiException.invalid(result.getRefused().getMessage());
    }
    return !result.hasConflict();
  }
}
