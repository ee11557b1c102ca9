package org.mesohub.storage.store.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Runs the real {@code openssl} in a folder; skips the test where it is not installed. */
record OpenSsl(Path folder) {
  static final String EC = "ec -pkeyopt ec_paramgen_curve:P-256";

  void run(String arguments) throws Exception {
    assumeTrue(
        Stream.of(System.getenv("PATH").split(File.pathSeparator, -1))
            .anyMatch(place -> Files.isExecutable(Path.of(place, "openssl"))),
        "no openssl here: apt-get install openssl");
    Process process =
        new ProcessBuilder(("openssl " + arguments).split(" ", -1))
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as(output).isZero();
  }

  /** Writes NAME.crt, NAME.key and NAME.pem with both. */
  void certificate(String name, String key, String options) throws Exception {
    run(
        "req -x509 -nodes -days 90 -newkey %s -keyout %s.key -out %s.crt %s"
            .formatted(key, name, name, options));
    concatenate(name + ".pem", name + ".crt", name + ".key");
  }

  void concatenate(String target, String first, String second) throws IOException {
    Files.writeString(folder.resolve(target), read(first) + read(second));
  }

  String read(String name) throws IOException {
    return Files.readString(folder.resolve(name));
  }
}
