package org.mesohub.node;

import java.io.IOException;
import java.io.InputStream;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.regex.Pattern;
import javax.management.JMException;
import javax.management.ObjectName;
import org.mesohub.support.heap.HeapPlan;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Settings and commands of HotSpot that save CPU and memory. A JVM that lacks one runs without it.
 */
public final class Footprint {
  private static final Logger LOG = LoggerFactory.getLogger(Footprint.class);

  /** Options that the directives would override, or that leave excluded code to the interpreter. */
  private static final Pattern COMPILER_OPTIONS =
      Pattern.compile(
          "-TieredCompilation|CompilationMode|CompileCommand|CompileOnly|CompilerDirectivesFile");

  private Footprint() {}

  /**
   * With a small heap, restricts the optimizing compiler to the loops of queries and ciphers. Under
   * a light load, optimizing the other code takes more CPU than running it. Does nothing if the
   * JVM's options configure the compiler.
   *
   * <p>In exchange, large puts and high request rates take more CPU. Disabling that compiler with
   * {@code -XX:TieredStopAtLevel=1} would make large puts two to three times slower.
   */
  public static void limitCompiler() {
    if (!HeapPlan.IS_SMALL
        || ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
            .anyMatch(COMPILER_OPTIONS.asPredicate())) {
      return;
    }
    try (InputStream directives = Footprint.class.getResourceAsStream("small-compiler.json")) {
      Path file = Files.createTempFile("mesohub-compiler", ".json");
      try {
        Files.write(file, Objects.requireNonNull(directives).readAllBytes());
        run("compilerDirectivesAdd", "\"" + file + "\"");
      } finally {
        Files.delete(file);
      }
    } catch (IOException e) {
      LOG.info(
          "the JIT compiler is not limited, since java.io.tmpdir is not writable: {}",
          e.toString());
    }
  }

  /** The C library retains what the JIT compilers have freed until it is trimmed. */
  static void trimNativeHeap() {
    run("systemTrimNativeHeap");
  }

  private static void run(String command, String... arguments) {
    try {
      ManagementFactory.getPlatformMBeanServer()
          .invoke(
              new ObjectName("com.sun.management:type=DiagnosticCommand"),
              command,
              new Object[] {arguments},
              new String[] {String[].class.getName()});
    } catch (JMException | RuntimeException e) {
      LOG.debug("this JVM does not support {}", command, e);
    }
  }
}
