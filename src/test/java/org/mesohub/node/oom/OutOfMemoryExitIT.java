package org.mesohub.node.oom;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.mesohub.ChildJvm;

/** Real processes, started without {@code -XX:+ExitOnOutOfMemoryError}. */
@Tag("long")
class OutOfMemoryExitIT {
  @TempDir Path folder;

  private record Ended(int code, String output) {}

  @ParameterizedTest
  @ValueSource(strings = {"heap", "direct"})
  void a_node_exits_on_an_error_that_a_future_swallows(String memory) throws Exception {
    Path config =
        Files.writeString(
            folder.resolve("node.yaml"),
            "data: " + folder.resolve("data") + "\nlisten: 127.0.0.1:0\n");

    Ended ended = run(memory, config.toString());

    assertThat(ended.output).contains("gRPC and HTTP on", "OutOfMemoryError", memory);
    assertThat(ended.code).isEqualTo(3);
  }

  @ParameterizedTest
  @ValueSource(strings = {"logged", "uncaught"})
  void an_error_of_another_kind_ends_the_process_also_as_a_cause(String way) throws Exception {
    Ended ended = run(way);

    assertThat(ended.output).contains("OutOfMemoryError: unable to create native thread");
    assertThat(ended.code).isEqualTo(3);
  }

  @Test
  void direct_memory_that_a_collection_frees_and_other_failures_do_not() throws Exception {
    Ended ended = run("none");

    assertThat(ended.output).contains(ExhaustingNode.SURVIVED).doesNotContain("OutOfMemoryError");
    assertThat(ended.code).isZero();
  }

  /**
   * One huge array under the Serial collector is the case that {@link HeapExhaustion} cannot see.
   */
  @ParameterizedTest
  @CsvSource({"G1, heap", "G1, full", "Serial, full", "Parallel, heap", "Parallel, full"})
  @Tag("thorough")
  void an_exhausted_heap_ends_the_process_with_each_collector(String collector, String way)
      throws Exception {
    Ended ended = run(List.of("-XX:-UseSerialGC", "-XX:+Use" + collector + "GC"), way);

    assertThat(ended.output).contains("OutOfMemoryError");
    assertThat(ended.code).isEqualTo(3);
  }

  @Test
  void requested_collections_that_clear_soft_references_do_not() throws Exception {
    Ended ended = run(List.of("-XX:SoftRefLRUPolicyMSPerMB=0"), "aged");

    assertThat(ended.output).contains(ExhaustingNode.SURVIVED).doesNotContain("OutOfMemoryError");
    assertThat(ended.code).isZero();
  }

  private Ended run(String... arguments) throws Exception {
    return run(List.of(), arguments);
  }

  private Ended run(List<String> options, String... arguments) throws Exception {
    var command = new ArrayList<>(options);
    command.addAll(
        List.of("-Xmx256m", "-XX:MaxDirectMemorySize=64m", ExhaustingNode.class.getName()));
    command.addAll(List.of(arguments));
    Path output = folder.resolve("output");
    Process process =
        ChildJvm.withClassPath(command.toArray(String[]::new))
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    try {
      assertThat(process.waitFor(120, TimeUnit.SECONDS)).as("has ended").isTrue();
      return new Ended(process.exitValue(), Files.readString(output));
    } finally {
      process.destroyForcibly();
    }
  }
}
