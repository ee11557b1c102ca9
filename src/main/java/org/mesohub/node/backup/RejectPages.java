package org.mesohub.node.backup;

import com.google.protobuf.ByteString;
import io.vertx.core.Future;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.proto.v1.Reject;
import org.mesohub.proto.v1.RejectsResponse;
import org.mesohub.query.local.Blocking;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.catalog.Registers;
import org.mesohub.storage.segment.ChunkId;
import org.mesohub.storage.store.ChunkStore;
import org.mesohub.storage.store.RejectStore;
import org.mesohub.storage.store.RejectStore.Rejected;

/**
 * The rejected rows of a backup. They travel as chunks, each a gzipped {@link RejectsResponse}, and
 * a register of the backup's catalogue lists their hashes. The methods block.
 */
final class RejectPages {
  /** Only a backup has this register. */
  private static final String REGISTER = "backup/rejects";

  /** A row's key decides whether it ends a page, so that successive backups share their pages. */
  private static final int ROWS_MEAN = 1_024;

  /** The size before compression at which a page ends in any case. */
  private static final int BYTES_FULL = 1 << 20;

  private static final long TIMEOUT_MS = 60_000;

  private final SortedMap<ChunkId, byte[]> pages = new TreeMap<>();
  private final RejectsResponse.Builder open = RejectsResponse.newBuilder();
  private int openBytes;

  /** Adds the rows of all nodes that respond. */
  void read(RejectStore store) {
    List<RejectStore.Pages> nodes = store.byNode();
    // Asked together, so that the timeouts of silent nodes do not add up.
    List<Future<List<Rejected>>> first = nodes.stream().map(node -> node.after("")).toList();
    for (int i = 0; i < nodes.size(); i++) {
      List<Rejected> rows = await(first.get(i));
      while (!rows.isEmpty()) {
        rows.forEach(this::add);
        Rejected last = rows.getLast();
        rows = await(nodes.get(i).after(last.key()));
      }
      endPage();
    }
  }

  private void add(Rejected row) {
    Reject message =
        Reject.newBuilder()
            .setPutId(row.put())
            .setSource(row.source())
            .setLine(row.line())
            .setReason(row.reason())
            .setText(row.text())
            .setTimeUs(row.timeMicros())
            .build();
    open.addRejects(message);
    openBytes += message.getSerializedSize();
    if (openBytes >= BYTES_FULL || row.key().hashCode() % ROWS_MEAN == 0) {
      endPage();
    }
  }

  private void endPage() {
    if (open.getRejectsCount() == 0) {
      return;
    }
    var bytes = new ByteArrayOutputStream();
    try (var out = new GZIPOutputStream(bytes)) {
      open.build().writeTo(out);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    byte[] page = bytes.toByteArray();
    pages.put(ChunkId.of(page), page);
    open.clear();
    openBytes = 0;
  }

  Map<ChunkId, byte[]> chunks() {
    return pages;
  }

  /** The register that lists the pages; none if there are no rows. */
  Map<String, ByteString> registers() {
    List<ByteString> ids =
        pages.keySet().stream().map(id -> ByteString.copyFrom(id.hash())).toList();
    return ids.isEmpty() ? Map.of() : Map.of(REGISTER, ByteString.copyFrom(ids));
  }

  /**
   * Adds the rejected rows of a backup to a store. Repeating it adds nothing.
   *
   * @param needs fails for chunks that the client has not sent
   */
  static void restore(
      CatalogueState backup,
      Consumer<Collection<ChunkId>> needs,
      ChunkStore chunks,
      @Nullable RejectStore target) {
    Registers.Value listed = backup.registers().get(REGISTER);
    if (listed == null || target == null) {
      return;
    }
    List<ChunkId> ids = new ArrayList<>();
    for (int at = 0; at + ChunkId.BYTES <= listed.bytes().size(); at += ChunkId.BYTES) {
      ids.add(ChunkId.ofHash(listed.bytes().substring(at, at + ChunkId.BYTES).toByteArray()));
    }
    needs.accept(ids);
    ids.forEach(id -> await(target.add(rows(id, await(chunks.get(id))))));
  }

  private static List<Rejected> rows(ChunkId id, byte[] page) {
    try (var in = new GZIPInputStream(new ByteArrayInputStream(page))) {
      return RejectsResponse.parseFrom(in.readNBytes(2 * BYTES_FULL)).getRejectsList().stream()
          .map(row ->
              new Rejected(
                  row.getPutId(),
                  row.getSource(),
                  row.getLine(),
                  row.getReason(),
                  row.getText(),
                  row.getTimeUs()))
          .toList();
    } catch (IOException e) {
      throw ApiException.invalid(
          "the rejected rows in chunk %s of the backup cannot be read (%s); use another backup"
              .formatted(id, e.getMessage()));
    }
  }

  private static <T> T await(Future<T> future) {
    return Blocking.await(future, TIMEOUT_MS, "the store");
  }
}
