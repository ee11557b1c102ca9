package org.mesohub.input.ingest.session;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.mesohub.format.FormatException;

class PulledInputTest {
  private final List<Thread> threads = new ArrayList<>();
  private final StringBuilder seen = new StringBuilder();
  private final CompletableFuture<RuntimeException> ended = new CompletableFuture<>();
  private int resumptions;

  /** Its format is all that it has read. It refuses an exclamation mark. */
  private final PulledInput input =
      new PulledInput(
          in -> {
            threads.add(Thread.currentThread());
            try {
              for (int next = in.read(); next >= 0; next = in.read()) {
                if (next == '!') {
                  throw new FormatException("refused");
                }
                seen.append((char) next);
              }
            } catch (RuntimeException e) {
              ended.complete(e);
              throw e;
            }
            return seen.toString();
          },
          () -> resumptions++);

  private void add(String text) {
    input.add(("<" + text + ">").getBytes(UTF_8), 1, text.length());
  }

  @Test
  void a_complete_input_is_read_on_the_calling_thread() {
    add("ab");
    add("");
    add("c");

    assertThat(input.readToEnd()).isEqualTo("abc");
    assertThat(threads).containsExactly(Thread.currentThread());
  }

  @Test
  void the_caller_is_free_while_the_reader_waits_for_more() throws InterruptedException {
    add("ab");
    input.readPieces();
    assertThat(seen).hasToString("ab");

    input.readPieces();
    add("c");
    assertThat(seen).hasToString("ab");
    assertThat(input.readToEnd()).isEqualTo("abc");
    assertThat(resumptions).isEqualTo(3);
    threads.getFirst().join();
  }

  @Test
  void a_refusal_reaches_the_caller_at_once() {
    add("a!b");

    assertThatThrownBy(input::readPieces).hasMessage("refused");
    assertThatThrownBy(input::readToEnd).hasMessage("refused");
  }

  @Test
  void an_abandoned_reader_fails_and_its_thread_ends() throws InterruptedException {
    add("ab");
    input.readPieces();
    input.abandon();

    assertThat(ended.join()).isInstanceOf(UncheckedIOException.class);
    threads.getFirst().join();
  }
}
