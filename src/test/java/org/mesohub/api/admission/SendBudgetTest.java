package org.mesohub.api.admission;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.mesohub.api.admission.SendBudget.Account;
import org.mesohub.api.admission.SendBudget.Charge;

class SendBudgetTest {
  private static final long MIB = 1 << 20;

  private final SendBudget budget = new SendBudget(16 * MIB);

  private int admitted(String caller, String path, Object connection) {
    int admitted = 0;
    while (budget.open(caller, path, connection).tryAdd(List.of(Charge.of(MIB)), false)) {
      admitted++;
    }
    return admitted;
  }

  @Test
  void a_flood_leaves_room_for_other_connections_paths_callers_and_begun_responses() {
    assertThat(budget.isCrowded()).isFalse();

    assertThat(admitted("a", "/rows", 1)).isEqualTo(10);
    assertThat(admitted("a", "/rows", 2)).isEqualTo(1);
    assertThat(admitted("a", "/rows", 3)).isZero();
    assertThat(budget.open("a", "/rows", 1).tryAdd(List.of(Charge.of(20_000)), false)).isTrue();
    assertThat(admitted("a", "/list", 1)).isEqualTo(1);
    assertThat(admitted("b", "/rows", 4)).isEqualTo(1);
    Account begun = budget.open("a", "/rows", 1);
    assertThat(begun.tryAdd(List.of(Charge.of(2 * MIB)), true)).isTrue();
    assertThat(begun.tryAdd(List.of(Charge.of(MIB)), true)).isFalse();

    assertThat(budget.isCrowded()).isTrue();
    assertThat(budget.rejections()).isEqualTo(6);
  }

  @Test
  void a_flood_of_small_responses_leaves_room_for_another_path_of_its_caller() {
    for (int i = 0; i < 1_000; i++) {
      budget.open("a", "/page", 1).tryAdd(List.of(Charge.of(90_000)), false);
    }

    assertThat(budget.isCrowded()).isTrue();
    assertThat(admitted("a", "/rows", 2)).isEqualTo(1);
  }

  @Test
  void an_idle_node_sends_a_message_larger_than_its_budget() {
    assertThat(budget.open("a", "/rows", 1).tryAdd(List.of(Charge.of(99 * MIB)), false)).isTrue();
  }

  @Test
  void the_use_is_the_size_of_the_distinct_memory_that_open_accounts_hold() {
    record Held(int account, Charge charge, Object memory, long bytes) {}
    for (int seed = 0; seed < 20; seed++) {
      var random = new Random(seed);
      var budget = new SendBudget(16 * MIB);
      var accounts = new ArrayList<Account>();
      var pages = new ArrayList<Object>();
      for (int i = 0; i < 8; i++) {
        accounts.add(budget.open("a", "/rows", i % 3));
        pages.add(new Object());
      }
      var held = new ArrayList<Held>();
      for (int step = 0; step < 500; step++) {
        int account = random.nextInt(8);
        int page = random.nextInt(16);
        long bytes = (1 + page) * 100_000L;
        int action = random.nextInt(20);
        if (action == 0) {
          accounts.set(account, budget.open("a", "/rows", 0)).close();
          held.removeIf(one -> one.account == account);
        } else if (action < 5 && !held.isEmpty()) {
          Held one = held.remove(random.nextInt(held.size()));
          accounts.get(one.account).remove(one.charge);
        } else {
          Object memory = page < 8 ? pages.get(page) : new Object();
          Charge charge = page < 8 ? Charge.shared(memory, bytes) : Charge.of(bytes);
          if (accounts.get(account).tryAdd(List.of(charge), random.nextBoolean())) {
            held.add(new Held(account, charge, memory, bytes));
          }
        }
        var seen = new HashSet<Object>();
        long expected =
            held.stream().filter(one -> seen.add(one.memory)).mapToLong(Held::bytes).sum();
        assertThat(budget.usedBytes())
            .as("seed %d", seed)
            .isEqualTo(expected)
            .isLessThanOrEqualTo(budget.limitBytes());
      }
    }
  }
}
