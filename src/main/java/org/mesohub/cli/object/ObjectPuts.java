package org.mesohub.cli.object;

import java.io.IOException;
import java.io.InputStream;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.mesohub.cli.Console;
import org.mesohub.cli.client.CallException;
import org.mesohub.cli.client.NodeClient;
import org.mesohub.cli.client.Retries;
import org.mesohub.cli.terminal.CliException;
import org.mesohub.cli.terminal.ExitCode;
import org.mesohub.cli.terminal.Numbers;
import org.mesohub.cli.terminal.ProgressMeter;
import org.mesohub.cli.terminal.ProgressText;
import org.mesohub.format.ControlCodes;
import org.mesohub.proto.v1.ObjectInfo;
import org.mesohub.proto.v1.ObjectServiceGrpcClient;
import org.mesohub.proto.v1.PutObjectHeader;
import org.mesohub.proto.v1.PutObjectResponse;
import org.mesohub.proto.v1.Scope;
import org.mesohub.proto.v1.StatObjectRequest;
import org.mesohub.storage.segment.ChunkId;

/** Uploads files as objects, sequentially, since each upload saturates the link. */
public final class ObjectPuts {
  private final Console console;
  private final ObjectOptions options;
  private final int retries;
  private final boolean json;
  private final AtomicLong bytesDone = new AtomicLong();
  private final AtomicInteger filesDone = new AtomicInteger();

  public ObjectPuts(Console console, ObjectOptions options, int retries, boolean json) {
    this.console = console;
    this.options = options;
    this.retries = retries;
    this.json = json;
  }

  /** The line of progress. */
  public String progress(long totalBytes, int files, double seconds) {
    return ProgressText.upload(bytesDone.get(), totalBytes, 0, seconds, filesDone.get(), files);
  }

  /** Exit code of one file, after its result was printed. */
  public int put(NodeClient client, ProgressMeter meter, String file) {
    try {
      ObjectSource source = ObjectSource.of(file, options);
      PutObjectResponse done = upload(client, meter, file, source);
      if (options.verify) {
        verify(client, done.getObject());
      }
      filesDone.incrementAndGet();
      meter.aside(() -> console.report(json ? json(file, done) : line(file, done)));
      return ExitCode.OK;
    } catch (CallException e) {
      meter.aside(() ->
          console.message(
              file
                  + ": "
                  + e.getMessage()
                  + (e.kind().retryable() ? "; run the same command to resume" : "")));
      return e.kind().exitCode();
    } catch (CliException e) {
      meter.aside(() -> console.message(file + ": " + e.getMessage()));
      return e.exitCode();
    } catch (IOException e) {
      meter.aside(() -> console.message(file + ": cannot be read: " + e.getMessage()));
      return ExitCode.USAGE;
    }
  }

  private PutObjectResponse upload(
      NodeClient client, ProgressMeter meter, String file, ObjectSource source) throws IOException {
    var attempts =
        new Retries(
            source.file() == null ? 0 : retries,
            client::moveOn,
            text -> meter.aside(() -> console.message(file + ": " + text)),
            Retries::sleep);
    PutObjectHeader header = header(client, attempts, source);
    long[] durable = new long[1];
    return attempts.run(() -> {
      var now = new AtomicLong();
      var upload =
          new UploadAttempt(
              client,
              n -> {
                now.addAndGet(n);
                bytesDone.addAndGet(n);
              });
      try (InputStream in = source.open(console)) {
        return upload.send(header, in);
      } catch (IOException e) {
        throw CliException.usage("cannot be read: " + e.getMessage());
      } catch (CallException e) {
        bytesDone.addAndGet(-now.get());
        if (upload.durable() > durable[0]) {
          durable[0] = upload.durable();
          attempts.progressed();
        }
        throw e;
      }
    });
  }

  /** Says the hash where an object of that id and size is there: then nothing need be sent. */
  private static PutObjectHeader header(NodeClient client, Retries attempts, ObjectSource source)
      throws IOException {
    PutObjectHeader header = source.header();
    if (source.file() == null) {
      return header;
    }
    try {
      ObjectInfo there = attempts.run(() -> stat(client, header.getId()));
      return there.getSize() == header.getSize()
          ? header.toBuilder()
              .setTreeHash(com.google.protobuf.ByteString.copyFrom(source.hash().hash()))
              .build()
          : header;
    } catch (CallException e) {
      // Who may put need not be one who may read.
      if (e.status().equals("NOT_FOUND") || e.status().equals("PERMISSION_DENIED")) {
        return header;
      }
      throw e;
    }
  }

  /** An object of the node's own cluster. */
  public static ObjectInfo stat(NodeClient client, String id) {
    return client.call(
        ObjectServiceGrpcClient.Stat,
        StatObjectRequest.newBuilder().setId(id).setScope(Scope.SCOPE_LOCAL).build());
  }

  private void verify(NodeClient client, ObjectInfo object) throws IOException {
    new ObjectDownload(client, console, retries, Scope.SCOPE_LOCAL, bytes -> {})
        .whole(object.getId(), java.io.OutputStream.nullOutputStream());
  }

  private String line(String file, PutObjectResponse done) {
    ObjectInfo object = done.getObject();
    return "%s %s  %s%s%s"
        .formatted(
            Numbers.bytes(object.getSize()),
            done.getUnchanged() ? "unchanged" : "stored",
            object.getId(),
            object.getId().equals(file) ? "" : "  " + file,
            options.verify ? "  verified" : "");
  }

  private static String json(String file, PutObjectResponse done) {
    var json = ObjectsCommand.json(done.getObject());
    json.put("unchanged", done.getUnchanged());
    json.put("file", file);
    return ControlCodes.inLine(json.encode());
  }

  /** Hexadecimal digits of a tree hash. */
  static String hex(ObjectInfo object) {
    return ChunkId.ofHash(object.getTreeHash().toByteArray()).hex();
  }
}
