package org.mesohub.format.table.heading;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class HeadingMemoTest {
  private final AtomicInteger calls = new AtomicInteger();
  private final HeadingMemo<String, Integer> memo =
      new HeadingMemo<>(key -> calls.incrementAndGet());

  private int get(String text) {
    return memo.get(text, text, "");
  }

  @Test
  void a_result_is_reused_until_the_memo_is_full() {
    for (int i = 0; i < HeadingMemo.ENTRIES_MAX; i++) {
      get("h" + i);
    }
    assertThat(get("h0")).isOne();
    get("another");
    assertThat(get("h0")).isEqualTo(HeadingMemo.ENTRIES_MAX + 2);
  }

  @Test
  void long_headings_are_not_retained() {
    String text = "x".repeat(HeadingMemo.CHARS_MAX + 1);
    assertThat(get(text)).isOne();
    assertThat(get(text)).isEqualTo(2);
  }
}
