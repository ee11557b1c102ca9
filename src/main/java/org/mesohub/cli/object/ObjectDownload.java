package org.mesohub.cli.object;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.io.OutputStream;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;
import org.mesohub.cli.Console;
import org.mesohub.cli.client.NodeClient;
import org.mesohub.cli.client.ResponseReader;
import org.mesohub.cli.client.Retries;
import org.mesohub.cli.terminal.CliException;
import org.mesohub.cli.terminal.ExitCode;
import org.mesohub.proto.v1.GetObjectRequest;
import org.mesohub.proto.v1.GetObjectResponse;
import org.mesohub.proto.v1.ObjectInfo;
import org.mesohub.proto.v1.ObjectServiceGrpcClient;
import org.mesohub.proto.v1.Scope;
import org.mesohub.storage.segment.ChunkId;
import org.mesohub.storage.segment.object.TreeHash;

/**
 * Downloads an object into a stream. If the node is lost, it resumes at the next byte, from another
 * node if there are several.
 */
public final class ObjectDownload {
  private final NodeClient client;
  private final Console console;
  private final int retries;
  private final LongConsumer done;
  private final Scope scope;
  private @Nullable ObjectInfo object;
  private long at;

  /**
   * @param scope whom to ask beyond the cluster of the node
   * @param done told how many bytes more have been written
   */
  public ObjectDownload(
      NodeClient client, Console console, int retries, Scope scope, LongConsumer done) {
    this.scope = scope;
    this.client = client;
    this.console = console;
    this.retries = retries;
    this.done = done;
  }

  /** Name of the cluster that has the object, when it is another one; else empty. */
  String cluster() {
    return object == null ? "" : object.getCluster();
  }

  /** Size of the object; 0 before it is known. */
  long size() {
    return object == null ? 0 : object.getSize();
  }

  /** Writes the whole object, and fails when it is not what was put. */
  void whole(String id, OutputStream out) throws IOException {
    var hash = new HashingStream(out);
    range(id, 0, 0, hash);
    ObjectInfo read = java.util.Objects.requireNonNull(object);
    ChunkId found = hash.finish();
    if (!read.getTreeHash().equals(ByteString.copyFrom(found.hash()))) {
      throw CliException.refused(
          id
              + ": the downloaded data has the tree hash "
              + found
              + ", not "
              + ObjectPuts.hex(read));
    }
  }

  /** Writes bytes {@code [from, to)}; 0 as {@code to} is the end. */
  public void range(String id, long from, long to, OutputStream out) throws IOException {
    at = from;
    var attempts = new Retries(retries, client::moveOn, console::message, Retries::sleep);
    attempts.run(() -> {
      attempt(id, to, out, attempts);
      return true;
    });
  }

  private void attempt(String id, long to, OutputStream out, Retries attempts) throws IOException {
    var request =
        GetObjectRequest.newBuilder().setId(id).setFrom(at).setTo(to).setScope(scope).build();
    try (ResponseReader<GetObjectResponse> answer =
        ResponseReader.open(client, ObjectServiceGrpcClient.Get, request)) {
      for (GetObjectResponse part = answer.next(); part != null; part = answer.next()) {
        if (part.hasObject()) {
          begin(part.getObject());
        } else {
          part.getData().writeTo(out);
          at += part.getData().size();
          attempts.progressed();
          done.accept(part.getData().size());
        }
      }
    }
  }

  private void begin(ObjectInfo found) {
    if (object != null && !object.getTreeHash().equals(found.getTreeHash())) {
      throw new CliException(
          ExitCode.PARTIAL,
          found.getId() + ": the object changed during the download; read it again");
    }
    object = found;
  }

  /** Computes the tree hash of the bytes that pass through it. */
  private static final class HashingStream extends OutputStream {
    private final OutputStream out;
    private final TreeHash hash = new TreeHash();
    private final byte[] block = new byte[TreeHash.BLOCK_BYTES];
    private int filled;

    HashingStream(OutputStream out) {
      this.out = out;
    }

    @Override
    public void write(int value) throws IOException {
      write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int from, int length) throws IOException {
      out.write(bytes, from, length);
      int next = from;
      while (next < from + length) {
        int part = Math.min(from + length - next, block.length - filled);
        System.arraycopy(bytes, next, block, filled, part);
        filled += part;
        next += part;
        if (filled == block.length) {
          hash.add(ChunkId.of(block));
          filled = 0;
        }
      }
    }

    ChunkId finish() {
      if (filled > 0) {
        hash.add(ChunkId.of(java.util.Arrays.copyOf(block, filled)));
      }
      return hash.hash();
    }
  }
}
