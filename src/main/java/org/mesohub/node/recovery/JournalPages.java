package org.mesohub.node.recovery;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.mesohub.cluster.raft.CatalogueImage;
import org.mesohub.proto.internal.v1.Snapshot;
import org.mesohub.storage.segment.ChunkId;

/**
 * The older records of a checkpoint's journal, as documents {@code journal-<copy>-<SHA-256>} that
 * later checkpoints reuse. Even checkpoints write copy 0 and odd ones copy 1, so that no damaged
 * document affects two consecutive ones.
 *
 * @param pages oldest first
 * @param rest the catalogue without the records of the pages
 */
record JournalPages(List<Page> pages, CatalogueImage rest) {
  /** Pages end at multiples of this commit, so dropping old records changes only the first. */
  private static final int PAGE_COMMITS = 128;

  private static final int PAGE_BYTES = 512 << 10;

  /** Consecutive records, as a snapshot with only a journal. */
  record Page(String name, ByteString hash, Snapshot content) {}

  static JournalPages split(CatalogueImage image, long checkpoint) {
    var pages = new ArrayList<Page>();
    var open = new ArrayList<ByteString>();
    int bytes = 0;
    for (var record : image.state().retention().journal().records().entrySet()) {
      open.add(record.getValue());
      bytes += record.getValue().size();
      if (record.getKey() % PAGE_COMMITS == 0 || bytes >= PAGE_BYTES) {
        Snapshot content = Snapshot.newBuilder().addAllJournal(open).build();
        ByteString hash = hash(content.toByteArray());
        pages.add(new Page(name(checkpoint, hash), hash, content));
        open.clear();
        bytes = 0;
      }
    }
    return new JournalPages(
        pages, new CatalogueImage(image.history(), image.state().withJournal(open)));
  }

  /**
   * Undoes {@link #split}; empty if both copies of a page are lost.
   *
   * @param allowsLoss whether the journal then begins after that page instead
   */
  static Optional<CatalogueImage> join(
      CatalogueImage rest,
      List<ByteString> hashes,
      Function<String, byte[]> documents,
      boolean allowsLoss) {
    var records = new ArrayList<ByteString>();
    for (ByteString hash : hashes) {
      Optional<byte[]> page =
          Stream.of(name(0, hash), name(1, hash))
              .map(documents)
              .filter(bytes -> hash(bytes).equals(hash))
              .findFirst();
      if (page.isEmpty() && !allowsLoss) {
        return Optional.empty();
      }
      page.map(JournalPages::parse).ifPresentOrElse(records::addAll, records::clear);
    }
    records.addAll(rest.state().retention().journal().records().values());
    return Optional.of(new CatalogueImage(rest.history(), rest.state().withJournal(records)));
  }

  /** How the names of a checkpoint's pages begin. */
  static String prefix(long checkpoint) {
    return "journal-" + checkpoint % 2 + "-";
  }

  private static String name(long checkpoint, ByteString hash) {
    return prefix(checkpoint) + HexFormat.of().formatHex(hash.toByteArray());
  }

  static ByteString hash(byte[] page) {
    return ByteString.copyFrom(ChunkId.of(page).hash());
  }

  private static List<ByteString> parse(byte[] page) {
    try {
      return Snapshot.parseFrom(page).getJournalList();
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalStateException("a checkpoint's journal page has an unknown format", e);
    }
  }
}
