package org.mesohub;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** JVMs that tests start, to end them in the middle of something. */
public final class ChildJvm {
  private ChildJvm() {}

  /**
   * Runs something of the class path of this JVM.
   *
   * @param options of the JVM, then the class and its arguments
   */
  public static ProcessBuilder withClassPath(String... options) {
    List<String> all = new ArrayList<>(List.of("-cp", System.getProperty("java.class.path")));
    all.addAll(List.of(options));
    return of(all);
  }

  /**
   * Runs {@code java} without the optimizing compiler, which does not pay off in a short run, and
   * without bytecode verification, which is a sixth of a node's start.
   */
  public static ProcessBuilder of(List<String> arguments) {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.add("-XX:TieredStopAtLevel=1");
    command.add("--sun-misc-unsafe-memory-access=allow");
    command.add("--enable-native-access=ALL-UNNAMED");
    command.addAll(List.of("-XX:+UnlockDiagnosticVMOptions", "-XX:-BytecodeVerificationRemote"));
    command.addAll(arguments);
    return new ProcessBuilder(command);
  }
}
