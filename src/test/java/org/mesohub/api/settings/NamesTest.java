package org.mesohub.api.settings;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.mesohub.proto.internal.v1.Entry;
import org.mesohub.proto.internal.v1.RenameNetwork;
import org.mesohub.storage.catalog.Catalogue;
import org.mesohub.storage.catalog.CatalogueState;

class NamesTest {
  private CatalogueState state = CatalogueState.empty("id");
  private final Supplier<Names> names =
      new Names(
              "id",
              Map.of("short", "a"),
              Map.of(),
              Map.of("short", Set.of("lab", "farm"), "c", Set.of("lab")),
              Set.of("a\tid"))
          .following(() -> state.registers());

  private void rename(String from, String to) {
    var command =
        RenameNetwork.newBuilder()
            .setNetwork(from)
            .setNewName(to)
            .setRunsEpoch(state.runsEpoch())
            .setCondemnEpoch(state.condemnEpoch());
    state =
        Catalogue.apply(
                state,
                1,
                Entry.newBuilder().setFormat(Catalogue.FORMAT).setRenameNetwork(command).build())
            .state();
  }

  @Test
  void aliases_owners_and_policies_follow_a_chain_of_renames() {
    rename("a", "b");
    rename("b", "c");

    assertThat(names.get().aliases()).isEqualTo(Map.of("short", "c", "a", "c", "b", "c"));
    assertThat(names.get().owned()).containsExactly("c\tid");
    assertThat(names.get().closedWith(List.of("farm")))
        .containsOnlyKeys("a", "b", "c", "a@farm", "b@farm")
        .allSatisfy((network, readers) -> assertThat(readers).containsExactly("lab"));
  }

  @Test
  void a_name_that_is_taken_back_is_no_alias() {
    rename("a", "b");
    rename("b", "a");

    assertThat(names.get().aliases()).isEqualTo(Map.of("short", "a", "b", "a"));
  }
}
