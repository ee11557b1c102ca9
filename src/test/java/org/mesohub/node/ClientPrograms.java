package org.mesohub.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Runs third-party clients. A missing client skips the test with a message. A request for a host
 * other than loopback fails it: see {@link ProxyTrap} and {@code guard/sitecustomize.py}.
 */
public final class ClientPrograms {
  public static final Path SCRIPTS = Path.of("src/test/clients").toAbsolutePath();
  private static final Path JS_CLIENTS = Path.of("target/tools/js-clients").toAbsolutePath();

  private ClientPrograms() {}

  /** The first of these programs that is on the {@code PATH}. */
  public static Optional<Path> onPath(String... names) {
    List<String> folders = List.of(System.getenv("PATH").split(File.pathSeparator, -1));
    return Stream.of(names)
        .flatMap(name -> folders.stream().map(folder -> Path.of(folder, name)))
        .filter(Files::isExecutable)
        .findFirst();
  }

  /** Runs a Python script that needs {@code module}, and returns its output. */
  public static String python(Path folder, String module, String script, String... arguments)
      throws IOException {
    Path python =
        Path.of(System.getenv().getOrDefault("MESOHUB_PYTHON", "target/tools/erddapy/bin/python"))
            .toAbsolutePath();
    String find = "import importlib.util as u; print(u.find_spec('%s') is not None)";
    assumeTrue(
        Files.isExecutable(python)
            && run(folder, python.toString(), "-c", find.formatted(module)).contains("True"),
        "no Python that has " + module + ": name one in MESOHUB_PYTHON");
    return run(folder, command(python, SCRIPTS.resolve(script), arguments));
  }

  /** Runs a script in the Python that has pyarrow, polars and DuckDB, and returns its output. */
  public static String parquetPython(Path folder, String script, String... arguments)
      throws IOException {
    String variable = "MESOHUB_PARQUET_PYTHON";
    Path python =
        Path.of(System.getenv().getOrDefault(variable, "target/tools/parquet/bin/python"))
            .toAbsolutePath();
    assumeTrue(
        Files.isExecutable(python),
        "no Python with pyarrow, polars and DuckDB: name one in " + variable);
    return run(folder, command(python, SCRIPTS.resolve(script), arguments));
  }

  /** The command of a script that imports the packages of {@code package-lock.json}. */
  public static String[] javaScript(Path folder, String script, String... arguments)
      throws IOException {
    Optional<Path> node = onPath("node");
    assumeTrue(node.isPresent(), "no node on the PATH: install Node.js");
    Path modules = nodeModules();
    // Node resolves imports from the folder of the script.
    Path home = Files.createTempDirectory(folder, "script");
    Files.createSymbolicLink(home.resolve("node_modules"), modules);
    Path copy = Files.copy(SCRIPTS.resolve(script), home.resolve(script));
    return command(node.orElseThrow(), copy, arguments);
  }

  /** The folder with the packages of {@code package-lock.json}. */
  public static Path nodeModules() throws IOException {
    Path installed = JS_CLIENTS.resolve("installed.json");
    assumeTrue(
        Files.exists(installed)
            && Files.mismatch(installed, SCRIPTS.resolve("package-lock.json")) < 0,
        "the JavaScript clients are missing or outdated: run install_js_clients of deploy/tools.sh");
    return JS_CLIENTS.resolve("node_modules");
  }

  private static String[] command(Path interpreter, Path script, String... arguments) {
    return Stream.concat(Stream.of(interpreter.toString(), script.toString()), Stream.of(arguments))
        .toArray(String[]::new);
  }

  /** Runs a program, which must succeed within five minutes, and returns both output streams. */
  public static String run(Path folder, String... command) throws IOException {
    Path log = Files.createTempFile("client", ".txt");
    var builder =
        new ProcessBuilder(command)
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile());
    String guard = SCRIPTS.resolve("guard").toString();
    builder.environment().merge("PYTHONPATH", guard, (own, __) -> guard + File.pathSeparator + own);
    builder.environment().put("PYTHONDONTWRITEBYTECODE", "1");
    try (var trap = new ProxyTrap()) {
      trap.configure(builder.environment());
      Process process = builder.start();
      try {
        boolean ended = process.waitFor(5, TimeUnit.MINUTES);
        String output = Files.readString(log);
        assertThat(trap.requests()).as("tests may contact only loopback: %s", output).isEmpty();
        assertThat(ended && process.exitValue() == 0).as("%s", output).isTrue();
        return output;
      } finally {
        process.destroyForcibly();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException(e);
    } finally {
      Files.delete(log);
    }
  }
}
