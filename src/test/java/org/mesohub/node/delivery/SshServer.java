package org.mesohub.node.delivery;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.mesohub.Eventually;
import org.mesohub.FreePorts;
import org.mesohub.node.ClientPrograms;

/** OpenSSH's server on loopback. It has two host keys, and lets one user in with one key. */
public final class SshServer implements AutoCloseable {
  /**
   * As root, sshd needs an account and a folder of its own, so it then runs in a user namespace.
   */
  private static final boolean IS_ROOT = System.getProperty("user.name").equals("root");

  private static final String USER = IS_ROOT ? "nobody" : System.getProperty("user.name");

  public final Path incoming;
  public final Path userKey;
  private final Path folder;
  private final Path sshd =
      Path.of(System.getenv().getOrDefault("MESOHUB_SSHD", "target/tools/openssh/bin/sshd"))
          .toAbsolutePath();
  private final int port = FreePorts.one();
  private Process process;

  public SshServer(Path parent) throws IOException {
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

  public String keygen() {
    Path beside = sshd.resolveSibling("ssh-keygen");
    return Files.isExecutable(beside) ? beside.toString() : "ssh-keygen";
  }

  public String fingerprint(String key) throws IOException {
    return ClientPrograms.run(folder, keygen(), "-lf", key).split(" ", -1)[1];
  }

  public String url() {
    return "sftp://" + USER + "@127.0.0.1:" + port + incoming;
  }

  void start() throws IOException {
    Path log = folder.resolve("log");
    var command =
        new ArrayList<>(IS_ROOT ? List.of("unshare", "--map-user=" + USER) : List.<String>of());
    command.addAll(List.of(sshd.toString(), "-D", "-e", "-f", folder.resolve("config").toString()));
    process =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()).start();
    Eventually.until(
        "sshd to start",
        Duration.ofSeconds(60),
        () -> Files.readString(log).contains("listening") || !process.isAlive());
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
