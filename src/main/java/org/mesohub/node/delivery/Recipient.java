package org.mesohub.node.delivery;

import io.vertx.core.buffer.Buffer;
import io.vertx.ext.mail.MailAttachment;
import io.vertx.ext.mail.MailMessage;
import java.io.IOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.mesohub.api.ApiException;
import org.mesohub.api.config.AlertSettings;
import org.mesohub.proto.v1.DeliveryDestination;
import org.mesohub.query.alerts.Transport.Result;
import org.mesohub.support.disk.DurableFile;

/** Where the files of a delivery go. Its text has no secret. */
interface Recipient {
  /** The suffix of a file that is not whole yet. Its name also begins with a dot. */
  String UNFINISHED = ".part";

  /** Blocks. A failure has no secret. */
  Result send(Parcel file, DeliveryParts parts);

  /** Fails as INVALID, without quoting the URL. */
  static Recipient of(DeliveryDestination to) {
    String url = to.getUrl();
    String scheme = url.split(":", 2)[0];
    require(!url.isEmpty(), "the delivery has no destination; set it with --to");
    require(
        scheme.equals("sftp") || (to.getHostKey() + to.getPrivateKey()).isEmpty(),
        "--host-key and --key apply only to sftp; remove them");
    require(
        scheme.matches("https?") || to.getHeadersCount() == 0,
        "--header applies only to HTTP; remove it");
    return switch (scheme) {
      case "file" -> Folder.of(url.replaceFirst("^file:(//(?=/))?", ""));
      case "http", "https" -> Http.of(to);
      case "sftp" -> SftpRecipient.of(to);
      case "mailto" -> Mail.of(url.substring("mailto:".length()));
      default ->
          throw ApiException.invalid(
              "--to: expected file:/FOLDER, https://HOST/PATH, sftp://USER@HOST/FOLDER or mailto:ADDRESS");
    };
  }

  private static void require(boolean condition, String refusal) {
    if (!condition) {
      throw ApiException.invalid(refusal);
    }
  }

  /**
   * A folder of the leader's machine. It is never created, as it may be a share that is not
   * mounted.
   */
  record Folder(Path path) implements Recipient {
    static Folder of(String text) {
      require(
          text.indexOf('\0') < 0 && !text.startsWith("//") && Path.of(text).isAbsolute(),
          "--to: give the whole path of a folder on the node's machine, such as file:/srv/outgoing");
      return new Folder(Path.of(text).normalize());
    }

    @Override
    public Result send(Parcel file, DeliveryParts parts) {
      try {
        if (!Files.isDirectory(path)) {
          return Result.of("the leader's machine has no folder " + path + "; create it");
        }
        if (path.toRealPath().startsWith(parts.data().toRealPath())) {
          return Result.of(path + " is in the node's data folder; choose another");
        }
        DurableFile.replace(
            path.resolve(file.name()),
            path.resolve("." + file.name() + UNFINISHED),
            ByteBuffer.wrap(file.content()));
        DurableFile.syncFolder(path);
        return Result.of("");
      } catch (AccessDeniedException e) {
        return Result.of("the node's user may not write to " + path + "; change its permissions");
      } catch (IOException e) {
        return Result.of("cannot write to " + path + ": " + e.getMessage());
      }
    }

    @Override
    public String toString() {
      return "file:" + path;
    }
  }

  /** Gets a POST for each file. */
  record Http(URI url, Map<String, String> headers) implements Recipient {
    private static final Pattern HEADER =
        Pattern.compile(
            "(?!(?i:host|content-length|transfer-encoding|connection):)([A-Za-z0-9_-]+): *([ -~]+)");

    static Http of(DeliveryDestination to) {
      var headers = new TreeMap<String, String>(String.CASE_INSENSITIVE_ORDER);
      for (String line : to.getHeadersList()) {
        Matcher header = HEADER.matcher(line);
        require(
            header.matches(),
            "--header: expected 'Name: value' in ASCII, and no header that HTTP itself needs");
        headers.put(header.group(1), header.group(2));
      }
      Optional<URI> url = AlertSettings.webhook(to.getUrl());
      require(url.isPresent(), "--to: the URL is not valid; percent-encode its special characters");
      return new Http(url.orElseThrow(), headers);
    }

    @Override
    public Result send(Parcel file, DeliveryParts parts) {
      var all = new TreeMap<String, String>(String.CASE_INSENSITIVE_ORDER);
      all.put("Content-Type", file.mediaType());
      all.put("Content-Disposition", "attachment; filename=\"" + file.name() + "\"");
      all.putAll(headers);
      List<String> secrets = List.copyOf(headers.values());
      return parts.await(
          () -> parts.transport().get().post(url, all, secrets, Buffer.buffer(file.content())));
    }

    @Override
    public String toString() {
      return url.getScheme() + "://" + new AlertSettings.Webhook(url, AlertSettings.Body.json);
    }
  }

  /** Gets a mail with an attachment for each file. */
  record Mail(String address) implements Recipient {
    static Mail of(String address) {
      require(
          AlertSettings.isMailAddress(address),
          "--to: expected one address, as in mailto:ops@example.org; set a delivery for each");
      return new Mail(address);
    }

    @Override
    public Result send(Parcel file, DeliveryParts parts) {
      var mail =
          new MailMessage()
              .setTo(address)
              .setSubject(
                  "[Mesohub] "
                      + file.name().replaceFirst("_\\d{8}T\\d{9}Z.*", ": ")
                      + file.summary())
              .setText("The attached file has " + file.summary() + ".\n")
              .setAttachment(
                  MailAttachment.create()
                      .setName(file.name())
                      .setContentType(file.mediaType())
                      .setDisposition("attachment")
                      .setData(Buffer.buffer(file.content())));
      return parts.await(() -> parts.transport().get().mail(file.name(), mail)).apply(address);
    }

    @Override
    public String toString() {
      return "mailto:" + address;
    }
  }
}
