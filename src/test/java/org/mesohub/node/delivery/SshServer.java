package org.mesohub.node.delivery;

import org.mesohub.Eventually;
import org.mesohub.FreePorts;
import org.mesohub.node.ClientPrograms;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import java.nio.file.Path;
import java.time.Duration;

/** OpenSSH's server on loopback. It has two host keys, and lets the present user in with one key. */
final class SshServer implements AutoCloseable {
  final Path incoming;
  final Path userKey;
  private final Path folder;
  private final Path sshd =
      Path.of(System.getenv().getOrDefault("MESOHUB_SSHD", "target/tools/openssh/bin/sshd")).toAbsolutePath();
  private final int port = FreePorts.one();
  private Process process;

  SshServer(Path parent) throws IOException {
    assumeTrue(Files.isExecutable(sshd), "no OpenSSH: name its sshd in MESOHUB_SSHD");
    folder = Files.createDirectory(parent.resolve("ssh"));
    incoming = Files.createDirectory(folder.resolve("incoming"));
    userKey = key("user", "ed25519");
    Files.writeString(
        folder.resolve("config"),
        """
        ListenAddress 127.0.0.1:%d
        HostKey %s
        HostKey %s
        AuthorizedKeysFile %s.pub
        PidFile none
        StrictModes no
        PerSourcePenalties no
        Subsystem sftp internal-sftp
        """
            .formatted(port, key("ed25519", "ed25519"), key("ecdsa", "ecdsa"), userKey));
    start();
  }

  Path key(String name, String type) throws IOException {
    ClientPrograms.run(folder, keygen(), "-q", "-t", type, "-N", "", "-f", name);
    return folder.resolve(name);
  }

  private String keygen() {
    Path beside = sshd.resolveSibling("ssh-keygen");
    return Files.isExecutable(beside) ? beside.toString() : "ssh-keygen";
  }

  String fingerprint(String key) throws IOException {
    return ClientPrograms.run(folder, keygen(), "-lf", key).split(" ", -1)[1];
  }

  String url() {
    return "sftp://" + System.getProperty("user.name") + "@127.0.0.1:" + port + incoming;
  }

  void start() throws IOException {
    Path log = folder.resolve("log");
    process =
        new ProcessBuilder(sshd.toString(), "-D", "-e", "-f", folder.resolve("config").toString())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    Eventually.until("sshd to start", Duration.ofSeconds(60), () -> Files.readString(log).contains("listening") || !process.isAlive());
    if (!process.isAlive()) {
      throw new IOException(Files.readString(log));
    }
  }

  /** Also ends the sessions that are open. */
  @Override
  public void close() {
    List<ProcessHandle> sessions = process.descendants().toList();
    process.destroyForcibly().onExit().join();
    sessions.forEach(ProcessHandle::destroyForcibly);
  }
}
