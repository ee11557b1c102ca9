package org.mesohub.api.routing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class SharingTest {
  private final Sharing sharing = new Sharing(Map.of("8", Set.of("idaho", "hub"), "65", Set.of()));

  @Test
  void what_several_allow_is_what_each_does() {
    var own = new Sharing(Map.of("8", Set.of("a", "b"), "9", Set.of()));
    var theirs = new Sharing(Map.of("8", Set.of("b", "c"), "65", Set.of("c")));
    Sharing both = own.and(theirs);
    assertThat(both.denied(List.of("b"))).containsExactly("65", "9");
    assertThat(both.denied(List.of("c"))).containsExactly("8", "9");
    assertThat(Sharing.OPEN.and(own)).isEqualTo(own);
    assertThat(Sharing.of(both.toText()).toText()).isEqualTo(both.toText());
    assertThat(Sharing.of("")).isEqualTo(Sharing.OPEN);
    assertThat(Sharing.of(sharing.toText()).denied(List.of("idaho"))).containsExactly("65");
    assertThat(Sharing.of("\t").denied(List.of("a"))).as("a network without name").hasSize(1);
    Sharing changed = theirs.with(List.of("8", "65"), new Sharing(Map.of("65", Set.of("a"))));
    assertThat(changed.denied(List.of("a"))).isEmpty();
    assertThat(changed.denied(List.of("c"))).containsExactly("65");
  }

  @Test
  void what_is_not_closed_is_everybodys() {
    assertThat(Sharing.OPEN.denied(List.of("anybody"))).isEmpty();
    assertThat(sharing.denied(List.of("idaho"))).containsExactly("65");
  }

  @Test
  void all_that_a_query_came_through_must_be_named() {
    assertThat(sharing.denied(List.of("idaho", "hub"))).containsExactly("65");
    assertThat(sharing.denied(List.of("nevada", "hub"))).containsExactly("65", "8");
  }

  @Test
  void what_one_alone_is_told_is_not_told_on() {
    var more = new Sharing(Map.of("8", Set.of("idaho", "hub"), "9", Set.of("hub"), "65", Set.of()));
    assertThat(more.deniedBeyond("hub")).containsExactly("65", "9");
    assertThat(more.deniedBeyond("nevada")).containsExactly("65", "8", "9");
    assertThat(Sharing.OPEN.deniedBeyond("hub")).isEmpty();
  }
}
