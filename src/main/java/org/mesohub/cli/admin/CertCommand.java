package org.mesohub.cli.admin;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.mesohub.cli.Console;
import org.mesohub.cli.terminal.CliException;
import org.mesohub.cli.terminal.ExitCode;
import org.mesohub.node.recovery.OwnerGuard;
import org.mesohub.support.disk.Platform;
import org.mesohub.support.tls.Authority;
import org.mesohub.support.tls.Certified;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The {@code cert} command: issues the certificates with which the nodes of a cluster authenticate
 * each other.
 */
@Command(
    name = "cert",
    description =
        "Create a certificate authority (CA) for a cluster and certificates for its nodes.",
    synopsisSubcommandLabel = "(authority | node)")
public record CertCommand(Console console) implements Runnable {
  private static final String AUTHORITY = "authority";
  private static final Pattern NODE_ID = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,63}");

  @Override
  public void run() {
    throw CliException.usage("missing subcommand: cert authority -o DIR, or cert node ID --host H");
  }

  @Command(
      name = AUTHORITY,
      mixinStandardHelpOptions = true,
      description =
          "Create a CA: authority.pem for every node, and authority-key.pem, which must be kept"
              + " secret.")
  int authority(
      @Option(
              names = {"-o", "--output"},
              paramLabel = "DIR",
              required = true,
              description = "Output folder; created if missing.")
          Path folder,
      @Option(
              names = "--name",
              paramLabel = "NAME",
              defaultValue = "mesohub",
              description = "Display name of the cluster. Default: ${DEFAULT-VALUE}")
          String name,
      @Option(
              names = "--days",
              paramLabel = "N",
              defaultValue = "3650",
              description = "Days until it expires. Default: ${DEFAULT-VALUE}")
          int days) {
    Authority made =
        Authority.create(name + " nodes", Instant.now(), validity(days), new SecureRandom());
    write(folder, AUTHORITY, made.certified());
    return ExitCode.OK;
  }

  @Command(
      name = "node",
      mixinStandardHelpOptions = true,
      description = "Create a node certificate: ID.pem and ID-key.pem.")
  int node(
      @Parameters(paramLabel = "ID", description = "Id of the node, as in cluster.members.")
          String id,
      @Option(
              names = "--host",
              paramLabel = "HOST",
              required = true,
              description = "Host name or address at which the node is reached. Repeatable.")
          List<String> hosts,
      @Option(
              names = {"-o", "--output"},
              paramLabel = "DIR",
              required = true,
              description = "Output folder; created if missing.")
          Path folder,
      @Option(
              names = "--authority",
              paramLabel = "DIR",
              description = "Folder of the CA. Default: the output folder.")
          @Nullable Path authorityFolder,
      @Option(
              names = "--days",
              paramLabel = "N",
              defaultValue = "1095",
              description = "Days until it expires. Default: ${DEFAULT-VALUE}")
          int days) {
    if (!NODE_ID.matcher(id).matches() || id.equals(AUTHORITY)) {
      throw CliException.usage(
          "'" + id + "' is not a valid node id: use letters, digits, dots, dashes and underscores");
    }
    Authority authority = read(authorityFolder == null ? folder : authorityFolder);
    Certified node;
    try {
      node = authority.node(id, hosts, Instant.now(), validity(days));
    } catch (IllegalArgumentException e) {
      throw CliException.usage(String.valueOf(e.getMessage()));
    }
    if (node.certificate().getNotAfter().after(authority.certified().certificate().getNotAfter())) {
      console.message("the authority expires before this certificate");
    }
    write(folder, id, node);
    return ExitCode.OK;
  }

  private static Duration validity(int days) {
    if (days < 1 || days > 36_500) {
      throw CliException.usage("--days must be 1 to 36500, got " + days);
    }
    return Duration.ofDays(days);
  }

  private static Authority read(Path folder) {
    Path certificate = certificate(folder, AUTHORITY);
    try {
      return Authority.of(
          Files.readString(certificate),
          Files.readString(key(folder, AUTHORITY)),
          new SecureRandom());
    } catch (IOException e) {
      throw CliException.usage(
          "cannot read the authority in "
              + folder
              + " ("
              + e
              + "): create it with 'cert authority'");
    } catch (IllegalArgumentException e) {
      throw CliException.usage(certificate + ": " + e.getMessage());
    }
  }

  private void write(Path folder, String name, Certified made) {
    Path certificate = certificate(folder, name);
    Path key = key(folder, name);
    try (var unused = OwnerGuard.of(folder)) {
      Files.createDirectories(folder);
      for (Path file : List.of(certificate, key)) {
        if (Files.exists(file)) {
          throw new FileAlreadyExistsException(file.toString());
        }
      }
      Platform.createPrivateFile(key);
      Files.writeString(key, made.keyPem());
      Files.writeString(certificate, made.certificatePem(), StandardOpenOption.CREATE_NEW);
    } catch (FileAlreadyExistsException e) {
      throw CliException.usage(e.getFile() + " already exists and is not overwritten");
    } catch (IOException e) {
      throw CliException.usage("cannot write to " + folder + ": " + e);
    }
    console.line(
        certificate
            + " and "
            + key
            + ", valid until "
            + made.certificate().getNotAfter().toInstant());
  }

  private static Path certificate(Path folder, String name) {
    return folder.resolve(name + ".pem");
  }

  private static Path key(Path folder, String name) {
    return folder.resolve(name + "-key.pem");
  }
}
