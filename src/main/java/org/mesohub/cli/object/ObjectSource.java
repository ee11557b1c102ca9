package org.mesohub.cli.object;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.mesohub.cli.Console;
import org.mesohub.cli.option.SelectionOptions;
import org.mesohub.cli.option.TimeArgument;
import org.mesohub.cli.terminal.CliException;
import org.mesohub.input.feed.Globs;
import org.mesohub.proto.v1.PutObjectHeader;
import org.mesohub.storage.segment.ChunkId;
import org.mesohub.storage.segment.object.TreeHash;

/**
 * A file to upload as an object, with its header.
 *
 * @param file null: standard input, which can be read once
 * @param header what is said of it; its token is made of name, size and time of the file, so that
 *     the same file put again is the same upload
 */
record ObjectSource(@org.jspecify.annotations.Nullable Path file, PutObjectHeader header) {
  static ObjectSource of(String name, ObjectOptions options) {
    long now = SelectionOptions.nowMicros();
    boolean stdin = name.equals(Globs.STDIN) || !Files.isRegularFile(Path.of(name));
    String fileName = stdin ? "" : String.valueOf(Path.of(name).getFileName());
    boolean folder = options.id.endsWith("/");
    String id = folder ? options.id + fileName : options.id.isEmpty() ? fileName : options.id;
    if (id.isEmpty() || id.endsWith("/")) {
      throw CliException.usage("--id is required for an object read from standard input");
    }
    var header =
        PutObjectHeader.newBuilder()
            .setId(id)
            .setMediaType(options.mediaType == null ? MediaTypes.of(id) : options.mediaType);
    if (options.time != null) {
      header.setTimeUs(TimeArgument.parse("--time", options.time, now));
    }
    if (stdin) {
      return new ObjectSource(null, header.build());
    }
    Path path = Path.of(name);
    try {
      long changed = Files.getLastModifiedTime(path).to(TimeUnit.MICROSECONDS);
      long size = Files.size(path);
      header.setSize(size).setToken("file %s %d %d".formatted(hash(fileName), size, changed));
      if (options.time == null) {
        header.setTimeUs(changed);
      }
    } catch (IOException e) {
      throw CliException.usage(name + ": cannot be read: " + e);
    }
    return new ObjectSource(path, header.build());
  }

  private static String hash(String name) {
    return ChunkId.of(ByteString.copyFromUtf8(name).toByteArray()).hex().substring(0, 32);
  }

  InputStream open(Console console) throws IOException {
    return file == null ? console.in() : Files.newInputStream(file);
  }

  /** Tree hash of the whole file. */
  ChunkId hash() throws IOException {
    var hash = new TreeHash();
    try (InputStream in = Files.newInputStream(java.util.Objects.requireNonNull(file))) {
      for (byte[] block = in.readNBytes(TreeHash.BLOCK_BYTES);
          block.length > 0;
          block = in.readNBytes(TreeHash.BLOCK_BYTES)) {
        hash.add(ChunkId.of(block));
      }
    }
    return hash.hash();
  }
}
