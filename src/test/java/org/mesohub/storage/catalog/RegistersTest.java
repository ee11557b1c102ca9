package org.mesohub.storage.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.mesohub.proto.internal.v1.Applied;

class RegistersTest {
  private CatalogueState state = CatalogueState.empty("a");

  private Applied set(String name, long basis, ByteString value) {
    var next =
        Catalogue.apply(
            state,
            state.timeMicros() + 1,
            Registers.entry(name, basis, value).setFormat(Catalogue.FORMAT).build());
    state = next.state();
    return next.answer();
  }

  private static ByteString text(String value) {
    return ByteString.copyFromUtf8(value);
  }

  @Test
  void theSecondOfTwoWhoChangeTheSameValueIsTold() {
    assertThat(set("peers/a", 0, text("one")).hasDone()).isTrue();
    long seen = state.registers().get("peers/a").version();
    assertThat(set("peers/a", seen, text("two")).hasDone()).isTrue();

    Applied late = set("peers/a", seen, text("three"));

    assertThat(late.getConflict().getWhat()).contains("peers/a");
    assertThat(state.registers().get("peers/a").bytes()).isEqualTo(text("two"));
  }

  @Test
  void aVersionIsNeverUsedAgainNotEvenAfterTheRegisterWasGone() {
    set("a", 0, text("one"));
    long first = state.registers().get("a").version();
    set("a", first, ByteString.EMPTY);
    assertThat(state.registers().get("a")).isNull();
    set("a", 0, text("two"));

    assertThat(state.registers().get("a").version()).isGreaterThan(first);
    assertThat(set("a", first, text("three")).hasConflict()).isTrue();
  }

  @Test
  void whatIsTooLargeIsRefusedAndChangesNothing() {
    var largest = ByteString.copyFrom(new byte[Registers.VALUE_BYTES_MAX]);
    assertThat(set("a", 0, largest.concat(text("x"))).hasRefused()).isTrue();
    assertThat(set("", 0, text("x")).hasRefused()).isTrue();
    int fitting = 0;
    while (set("r" + fitting, 0, largest).hasDone()) {
      fitting++;
    }

    assertThat(fitting).isEqualTo(Registers.BYTES_MAX / Registers.VALUE_BYTES_MAX - 1);
    assertThat(state.registers().byName()).hasSize(fitting);
  }

  @Test
  void registersAreLikeAMapAndSurviveASnapshot() {
    for (int seed = 0; seed < 50; seed++) {
      state = CatalogueState.empty("a");
      var random = new Random(seed);
      Map<String, String> oracle = new HashMap<>();
      for (int i = 0; i < 60; i++) {
        String name = random.nextInt(3) + "/" + random.nextInt(4);
        String value = random.nextInt(4) == 0 ? "" : "v" + i;
        Registers.Value old = state.registers().get(name);
        set(name, old == null ? 0 : old.version(), text(value));
        if (value.isEmpty()) {
          oracle.remove(name);
        } else {
          oracle.put(name, value);
        }
        if (random.nextInt(10) == 0) {
          CatalogueState again = Snapshots.decode(Snapshots.encode(state));
          assertThat(again.registers()).as("seed %d", seed).isEqualTo(state.registers());
          state = again;
        }
      }
      assertThat(texts(state.registers().byName())).as("seed %d", seed).isEqualTo(oracle);
      assertThat(texts(state.registers().startingWith("1/")))
          .as("seed %d", seed)
          .isEqualTo(
              oracle.entrySet().stream()
                  .filter(e -> e.getKey().startsWith("1/"))
                  .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue)));
    }
  }

  private static Map<String, String> texts(Map<String, Registers.Value> registers) {
    return registers.entrySet().stream()
        .collect(Collectors.toMap(Map.Entry::getKey, e -> e.getValue().bytes().toStringUtf8()));
  }
}
