package org.mesohub.node.delivery;

import com.jcraft.jsch.ChannelSftp;
import com.jcraft.jsch.HostKey;
import com.jcraft.jsch.HostKeyRepository;
import com.jcraft.jsch.JSch;
import com.jcraft.jsch.JSchAlgoNegoFailException;
import com.jcraft.jsch.JSchChangedHostKeyException;
import com.jcraft.jsch.JSchException;
import com.jcraft.jsch.KeyPair;
import com.jcraft.jsch.Session;
import com.jcraft.jsch.SftpException;
import com.jcraft.jsch.UserInfo;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.config.AlertSettings;
import org.mesohub.proto.v1.DeliveryDestination;
import org.mesohub.query.alerts.Transport;
import org.mesohub.query.alerts.Transport.Result;
import org.mesohub.support.hash.Sha256;

/** A folder on an SFTP server, which gets no credentials unless it has the pinned key. */
record SftpRecipient(URI url, String hostKey, String privateKey) implements Recipient {
  private static final int PORT = 22;
  private static final int TIMEOUT_MS = 20_000;

  /** Repeated failures to log in can lock an account, or bar the address. */
  private static final long LOGIN_PAUSE_S = 600;

  /** A server shows one key in a handshake, and a fingerprint does not say of which type it is. */
  private static final List<String> KEY_TYPES =
      List.of(
          "ssh-ed25519",
          "ecdsa-sha2-nistp256,ecdsa-sha2-nistp384,ecdsa-sha2-nistp521",
          "rsa-sha2-512,rsa-sha2-256");

  static SftpRecipient of(DeliveryDestination to) {
    URI url =
        AlertSettings.webhook(to.getUrl().replaceFirst("^sftp", "http"))
            .filter(one -> one.getUserInfo() != null && one.getQuery() == null)
            .orElseThrow(() ->
                ApiException.invalid(
                    "--to: expected sftp://USER@HOST/FOLDER; percent-encode special characters"));
    if (!to.getHostKey().matches("SHA256:[A-Za-z0-9+/]{43}")) {
      throw ApiException.invalid(
          "--host-key: sftp needs the fingerprint of the server's key, SHA256:…; ask the recipient for it, and compare it with 'ssh-keyscan HOST | ssh-keygen -lf -'");
    }
    var recipient = new SftpRecipient(url, to.getHostKey(), to.getPrivateKey());
    if (to.getPrivateKey().isEmpty() == (recipient.password() == null)) {
      throw ApiException.invalid(
          "--key: sftp needs either a private key or USER:PASSWORD@ in the URL");
    }
    if (!to.getPrivateKey().isEmpty() && !recipient.hasUsableKey()) {
      throw ApiException.invalid(
          "--key: the file is no private key, or has a passphrase; make one with ssh-keygen -N ''");
    }
    return recipient;
  }

  private boolean hasUsableKey() {
    try {
      return !KeyPair.load(new JSch(), privateKey.getBytes(StandardCharsets.UTF_8), null)
          .isEncrypted();
    } catch (JSchException e) {
      return false;
    }
  }

  private String user() {
    return url.getUserInfo().split(":", 2)[0];
  }

  private @Nullable String password() {
    String[] parts = url.getUserInfo().split(":", 2);
    return parts.length == 2 ? parts[1] : null;
  }

  @Override
  public Result send(Parcel file, DeliveryParts parts) {
    var pin = new Pin(hostKey, new ArrayList<>());
    try {
      Session session = connect(pin);
      try {
        upload(session, file);
        return Result.of("");
      } finally {
        session.disconnect();
      }
    } catch (JSchChangedHostKeyException e) {
      return Result.of(
          "the server does not have the pinned key, but %s; ask the recipient whether it has changed"
              .formatted(String.join(" and ", pin.shown)));
    } catch (JSchException e) {
      String text = String.valueOf(e.getMessage());
      return text.startsWith("Auth ")
          ? new Result(
              "the server refuses the login of " + user() + "; check the key or password",
              false,
              LOGIN_PAUSE_S)
          : Result.of(
              switch (e.getCause()) {
                case IOException cause -> Transport.noConnection(cause);
                case null, default -> text;
              });
    } catch (SftpException e) {
      return Result.of("cannot write to the server's folder: " + e.getMessage());
    }
  }

  private Session connect(Pin pin) throws JSchException {
    JSchException mismatch = null;
    for (String types : KEY_TYPES) {
      Session session = session(pin);
      session.setConfig("server_host_key", types);
      try {
        session.connect(TIMEOUT_MS);
        return session;
      } catch (JSchChangedHostKeyException e) {
        mismatch = e;
      } catch (JSchAlgoNegoFailException e) {
        mismatch = mismatch == null ? e : mismatch;
      }
    }
    throw Objects.requireNonNull(mismatch);
  }

  private Session session(Pin pin) throws JSchException {
    var client = new JSch();
    client.setHostKeyRepository(pin);
    Session session =
        client.getSession(user(), url.getHost(), url.getPort() < 0 ? PORT : url.getPort());
    session.setConfig("StrictHostKeyChecking", "yes");
    session.setDaemonThread(true);
    session.setServerAliveInterval(TIMEOUT_MS);
    String password = password();
    if (password == null) {
      client.addIdentity("delivery", privateKey.getBytes(StandardCharsets.UTF_8), null, null);
    } else {
      session.setPassword(password.getBytes(StandardCharsets.UTF_8));
    }
    return session;
  }

  private void upload(Session session, Parcel file) throws JSchException, SftpException {
    var sftp = (ChannelSftp) session.openChannel("sftp");
    sftp.connect(TIMEOUT_MS);
    String folder = url.getPath().replaceFirst("^/~(/|$)", "");
    if (!folder.isEmpty()) {
      sftp.cd(folder);
    }
    String unfinished = "." + file.name() + UNFINISHED;
    try {
      sftp.put(new ByteArrayInputStream(file.content()), unfinished);
      sftp.rename(unfinished, file.name());
    } catch (SftpException failure) {
      // Each attempt has another name, so their remains would fill the server's disk.
      try {
        sftp.rm(unfinished);
      } catch (SftpException alsoFailed) {
        failure.addSuppressed(alsoFailed);
      }
      throw failure;
    }
  }

  @Override
  public String toString() {
    return "sftp://"
        + user()
        + "@"
        + url.getHost()
        + (url.getPort() < 0 ? "" : ":" + url.getPort())
        + url.getPath();
  }

  /**
   * Knows one key.
   *
   * @param shown receives the fingerprints of the keys that the server shows
   */
  private record Pin(String fingerprint, List<String> shown) implements HostKeyRepository {
    @Override
    public int check(String host, byte[] key) {
      byte[] hash = Sha256.newDigest().digest(key);
      shown.add("SHA256:" + Base64.getEncoder().withoutPadding().encodeToString(hash));
      return shown.getLast().equals(fingerprint) ? OK : CHANGED;
    }

    @Override
    public void add(HostKey key, UserInfo user) {}

    @Override
    public void remove(String host, String type) {}

    @Override
    public void remove(String host, String type, byte[] key) {}

    @Override
    public String getKnownHostsRepositoryID() {
      return "--host-key";
    }

    @Override
    public HostKey[] getHostKey() {
      return new HostKey[0];
    }

    @Override
    public HostKey[] getHostKey(String host, String type) {
      return getHostKey();
    }
  }
}
