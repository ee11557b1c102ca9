package org.mesohub.api.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.yaml.snakeyaml.Yaml;

/** What {@code deploy/} tells people to do gives nodes that start, and no node another's key. */
@Tag("long")
class DeploymentIT {
  private static final Path MANIFEST = Path.of("deploy/kubernetes/mesohub.yaml");

  /** Keeps what a secret is made of in a folder of its name. */
  private static final String KUBECTL =
      """
      [ "${*:3:2}" = "create secret" ] || exit 0
      mkdir -p "secrets/$6"
      for from in "${@:7}"; do
        from="${from#--from-file=}"
        if [ -d "$from" ]; then cp "$from"/* "secrets/$6"; else cp "$from" "secrets/$6"; fi
      done
      """;

  @TempDir Path folder;

  @BeforeEach
  void commands() throws Exception {
    command("kubectl", KUBECTL);
    command(
        "mesohub",
        "exec '%s' -XX:TieredStopAtLevel=1 -cp '%s' org.mesohub.Mesohub \"$@\"\n"
            .formatted(
                Path.of(System.getProperty("java.home"), "bin", "java"),
                System.getProperty("java.class.path")));
    // Starts no node, but keeps the configuration that it was to have.
    command("java", "[ \"$3\" = serve ] || exec mesohub \"${@:3}\"\nmv \"$5\" \"$POD.yaml\"\n");
  }

  @Test
  @Tag("thorough")
  void aPodOfKubernetesHasItsOwnKeyOnlyAndAConfigurationThatIsRight() throws Exception {
    run(
        Files.readAllLines(MANIFEST).stream()
            .takeWhile(line -> line.startsWith("#"))
            .filter(line -> line.startsWith("#   "))
            .map(line -> line.substring(4))
            .collect(Collectors.joining("\n")));
    Path made = folder.resolve("secrets/mesohub-tls");
    assertThat(made.resolve("authority.pem")).exists();
    assertThat(made.resolve("authority-key.pem")).doesNotExist();

    for (int number = 1; number <= 3; number++) {
      String pod = "mesohub-" + (number - 1);
      Path root = folder.resolve(pod);
      begin(pod, root);
      assertThat(keys(root))
          .as("keys that %s sees", pod)
          .containsExactly(Files.readString(made.resolve(pod + "-key.pem")));
      NodeConfig config = ConfigFile.read(folder.resolve(pod + ".yaml"));
      assertThat(config.cluster().members().self().id()).isEqualTo(pod);
      assertThat(config.cluster().members().self().number()).isEqualTo(number);
    }
  }

  @Test
  void theImageUsesAMountedConfigurationOrElseListensEverywhere() throws Exception {
    command("java", "echo \"${@:3}\" >>started\n");
    String entry = Files.readString(Path.of("deploy/docker/mesohub")).replace("/etc/mesohub/", "");
    Files.writeString(folder.resolve("entry"), entry);

    run("sh entry; touch node.yaml; sh entry; sh entry status -f json");

    assertThat(Files.readAllLines(folder.resolve("started")))
        .containsExactly(
            "serve --listen 0.0.0.0:8080", "serve --config node.yaml", "status -f json");
  }

  @Test
  void theConfigurationOfTheComposeClusterIsValidForANewNode() throws Exception {
    run(
        "MONGO_HOST=127.0.0.1 mesohub serve --check --config "
            + Path.of("deploy/docker/cluster-node.yaml").toAbsolutePath());
    assertThat(folder.resolve("said")).content().contains("0.0.0.0:8080", "memcached:11211");
  }

  /** Does what a container of the set does, with a folder for the root of its files. */
  private void begin(String pod, Path root) throws Exception {
    Map<String, ?> spec = map(map(map(document("StatefulSet"), "spec"), "template"), "spec");
    Map<String, ?> container = list(spec, "containers").get(0);
    for (Map<String, ?> mount : list(container, "volumeMounts")) {
      Path to = Path.of(root + text(mount, "mountPath"));
      Files.createDirectories(to.getParent());
      Map<String, ?> volume =
          list(spec, "volumes").stream()
              .filter(one -> one.get("name").equals(mount.get("name")))
              .findFirst()
              .orElse(Map.of());
      if (volume.containsKey("secret")) {
        String part =
            mount.containsKey("subPathExpr")
                ? text(mount, "subPathExpr").replace("$(POD)", pod)
                : mount.containsKey("subPath") ? text(mount, "subPath") : ".";
        String secret = text(map(volume, "secret"), "secretName");
        run("cp -rT 'secrets/%s/%s' '%s'".formatted(secret, part, to));
      } else if (volume.containsKey("configMap")) {
        String file = text(map(document("ConfigMap"), "data"), text(mount, "subPath"));
        Files.writeString(to, file.replace("/etc/", root + "/etc/"));
      }
    }
    copyCertificates(pod, list(spec, "containers").get(1), root.resolve("etc/mesohub/tls"));
    // Without the loop that signals process 1 after a renewal.
    String script =
        script(container).replace("/tmp/", "./").replace("while sleep 10;", "while false;");
    assertThat(script).contains("while false;");
    run("export POD=%s%n%s".formatted(pod, script.replace("/etc/", root + "/etc/")));
  }

  /** Runs one round of the container that copies a pod's certificate out of the secret. */
  private void copyCertificates(String pod, Map<String, ?> container, Path own) throws Exception {
    Path secret = Files.createDirectories(folder.resolve("secret-of-" + pod));
    Files.createSymbolicLink(secret.resolve("..data"), folder.resolve("secrets/mesohub-tls"));
    String round =
        script(container)
            .replace("/secret/", secret + "/")
            .replace("cd /own", "cd " + Files.createDirectories(own))
            .replace("sleep 10", "break");
    run("export POD=%s%n%s".formatted(pod, round));
  }

  private static String script(Map<String, ?> container) {
    return ((List<?>) container.get("args")).get(0).toString();
  }

  private static List<String> keys(Path root) throws IOException {
    try (Stream<Path> files = Files.walk(root)) {
      return files
          .filter(Files::isRegularFile)
          .map(DeploymentIT::read)
          .filter(text -> text.contains("PRIVATE KEY"))
          .toList();
    }
  }

  private static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw new java.io.UncheckedIOException(e);
    }
  }

  private static Map<String, ?> document(String kind) throws IOException {
    for (Object document : yaml(MANIFEST.toString())) {
      Map<String, ?> found = map(document);
      if (found.get("kind").equals(kind)) {
        return found;
      }
    }
    throw new IllegalStateException("no " + kind + " in " + MANIFEST);
  }

  private static List<Object> yaml(String file) throws IOException {
    List<Object> documents = new ArrayList<>();
    new Yaml().loadAll(Files.readString(Path.of(file))).forEach(documents::add);
    return documents;
  }

  @SuppressWarnings("unchecked")
  private static Map<String, ?> map(Object yaml) {
    return (Map<String, ?>) yaml;
  }

  private static Map<String, ?> map(Map<String, ?> in, String key) {
    return map(in.get(key));
  }

  private static List<Map<String, ?>> list(Map<String, ?> in, String key) {
    return ((List<?>) in.get(key)).stream().<Map<String, ?>>map(DeploymentIT::map).toList();
  }

  private static String text(Map<String, ?> in, String key) {
    return in.get(key).toString();
  }

  private void command(String name, String script) throws IOException {
    Path file = folder.resolve("bin").resolve(name);
    Files.createDirectories(file.getParent());
    Files.writeString(file, "#!/usr/bin/env bash\nset -euo pipefail\n" + script);
    assertThat(file.toFile().setExecutable(true)).isTrue();
  }

  private void run(String script) throws Exception {
    Path said = folder.resolve("said");
    var builder = new ProcessBuilder("bash", "-euo", "pipefail", "-c", script);
    builder.directory(folder.toFile()).redirectErrorStream(true).redirectOutput(said.toFile());
    builder.environment().merge("PATH", folder + "/bin", (path, own) -> own + ":" + path);
    Process process = builder.start();
    assertThat(process.waitFor(10, TimeUnit.MINUTES)).as("ended: %s", script).isTrue();
    assertThat(process.exitValue()).as("%s%n%s", script, read(said)).isZero();
  }
}
