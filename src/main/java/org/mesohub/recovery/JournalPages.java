package org.mesohub.recovery;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.mesohub.cluster.CatalogueImage;
import org.mesohub.proto.internal.v1.Snapshot;
import org.mesohub.segment.ChunkId;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The older records of a checkpoint's journal, as documents that are named by their hash and so are
 * not written again. Even and odd checkpoints have separate copies.
 *
 * @param number of the checkpoint
 * @param pages by name; each is a {@link Snapshot} with only a journal
 * @param hashes of the pages, oldest first
 * @param rest the catalogue without the records of the pages
 */
record JournalPages(
    long number, Map<String, byte[]> pages, List<ByteString> hashes, CatalogueImage rest) {
  private static final Logger LOG = LoggerFactory.getLogger(JournalPages.class);
  private static final String PREFIX = "journal-";

  /**
   * Pages end at multiples of this commit, so dropping the oldest records changes no later page.
   */
  private static final int PAGE_COMMITS = 128;

  private static final int PAGE_BYTES = 512 << 10;

  static JournalPages split(CatalogueImage image, long number) {
    var pages = new HashMap<String, byte[]>();
    var hashes = new ArrayList<ByteString>();
    var open = new ArrayList<ByteString>();
    int bytes = 0;
    for (var record : image.state().retention().journal().records().entrySet()) {
      open.add(record.getValue());
      bytes += record.getValue().size();
      if (record.getKey() % PAGE_COMMITS == 0 || bytes >= PAGE_BYTES) {
        byte[] page = Snapshot.newBuilder().addAllJournal(open).build().toByteArray();
        ByteString hash = hash(page);
        hashes.add(hash);
        pages.put(name(number, hash), page);
        open.clear();
        bytes = 0;
      }
    }
    return new JournalPages(
        number,
        pages,
        hashes,
        new CatalogueImage(image.history(), image.state().withJournal(open)));
  }

  /**
   * Undoes {@link #split}. A journal has no gaps, so it begins after the last page that is lost.
   */
  static CatalogueImage join(
      CatalogueImage rest, List<ByteString> hashes, Function<String, byte[]> documents) {
    var records = new ArrayList<ByteString>();
    for (ByteString hash : hashes) {
      Stream.of(name(0, hash), name(1, hash))
          .map(documents)
          .filter(page -> hash(page).equals(hash))
          .findFirst()
          .ifPresentOrElse(
              page -> records.addAll(parse(page)),
              () -> {
                LOG.warn(
                    "a page of the checkpoint's journal is damaged; earlier commits keep their rows, but are not listed");
                records.clear();
              });
    }
    records.addAll(rest.state().retention().journal().records().values());
    return new CatalogueImage(rest.history(), rest.state().withJournal(records));
  }

  static boolean isPage(String name) {
    return name.startsWith(PREFIX);
  }

  /** Whether neither this checkpoint nor the one before it needs a page. */
  boolean supersedes(String name) {
    return name.startsWith(PREFIX + number % 2) && !pages.containsKey(name);
  }

  private static String name(long number, ByteString hash) {
    return PREFIX + number % 2 + "-" + HexFormat.of().formatHex(hash.toByteArray());
  }

  private static ByteString hash(byte[] page) {
    return ByteString.copyFrom(ChunkId.of(page).hash());
  }

  private static List<ByteString> parse(byte[] page) {
    try {
      return Snapshot.parseFrom(page).getJournalList();
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalStateException(
          "a page of the checkpoint's journal has an unknown format", e);
    }
  }
}
