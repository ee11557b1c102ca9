package org.mesohub.node.recovery;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.vertx.core.Future;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.mesohub.Internal;
import org.mesohub.cluster.raft.CatalogueImage;
import org.mesohub.cluster.raft.LogHistory;
import org.mesohub.node.recovery.JournalPages.Page;
import org.mesohub.proto.internal.v1.CheckpointHead;
import org.mesohub.query.local.Blocking;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.segment.ChunkId;
import org.mesohub.storage.store.CheckpointStore;
import org.mesohub.storage.store.StoreException;
import org.mesohub.support.concurrent.Batching;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies of the catalogue in the store, from which the store alone can be recovered. Blocks; for
 * one writer at a time.
 *
 * <p>A checkpoint is an encoded {@link CatalogueImage} in documents {@code <number>-part-<n>}, and
 * a document {@code <number>-head} that is written last: the SHA-256 of a {@link CheckpointHead},
 * then that message. The last two are kept, so that a dump of a running database has a whole one.
 * In format 2, the older part of the journal is in {@link JournalPages}.
 *
 * <p>A checkpoint includes idempotency keys and inline chunks, so that later entries replay onto it
 * exactly as they were applied.
 */
public final class Checkpoints {
  private static final Logger LOG = LoggerFactory.getLogger(Checkpoints.class);
  private static final int PLAIN_FORMAT = 1;
  private static final int PAGED_FORMAT = 2;
  private static final int PAGES_IN_FLIGHT = 4;
  private static final int PART_BYTES = 512 << 10;
  private static final int HASH_BYTES = 32;
  private static final String HEAD = "-head";
  private static final int NUMBER_DIGITS = 12;

  /** Of so many checkpoints, the first two read back the pages that they reuse. */
  private static final int VERIFY_PERIOD = 120;

  /**
   * What is known of a checkpoint without reading it.
   *
   * @param number its name, ascending in the order of writing
   */
  public record Head(String number, CheckpointHead content) {
    LogHistory history() {
      return LogHistory.parse(content.getHistory().toByteArray());
    }

    long commit() {
      return content.getCommit();
    }
  }

  /** An intact checkpoint that this release cannot read. */
  public static final class LaterFormat extends IllegalStateException {
    private static final long serialVersionUID = 1;

    LaterFormat() {
      super(
          "the store has a checkpoint of a later format than %d: use the release that wrote it"
              .formatted(PAGED_FORMAT));
    }
  }

  private final CheckpointStore store;
  private long pagedWrites;

  public Checkpoints(CheckpointStore store) {
    this.store = store;
  }

  /** The intact heads, newest first. */
  public List<Head> heads() {
    List<Head> heads = new ArrayList<>();
    for (String name : await(store.names())) {
      if (name.endsWith(HEAD)) {
        head(name).ifPresent(head -> heads.add(0, head));
      }
    }
    return heads;
  }

  private Optional<Head> head(String name) {
    byte[] bytes = document(name);
    if (bytes.length > HASH_BYTES) {
      byte[] message = Arrays.copyOfRange(bytes, HASH_BYTES, bytes.length);
      if (Arrays.equals(ChunkId.of(message).hash(), Arrays.copyOf(bytes, HASH_BYTES))) {
        return Optional.of(
            new Head(name.substring(0, name.length() - HEAD.length()), parse(message)));
      }
    }
    LOG.warn("checkpoint document {} in the store is damaged and is ignored", name);
    return Optional.empty();
  }

  private static CheckpointHead parse(byte[] message) {
    try {
      CheckpointHead head = CheckpointHead.parseFrom(message);
      if (head.getFormat() == PLAIN_FORMAT || head.getFormat() == PAGED_FORMAT) {
        return head;
      }
    } catch (InvalidProtocolBufferException e) {
      LOG.debug("a checkpoint has an unsupported format", e);
    }
    throw new LaterFormat();
  }

  /**
   * The catalogue of the newest intact checkpoint, or else of one that only lacks journal pages.
   */
  public Optional<CatalogueImage> readNewest() {
    return readIntact().or(this::salvage);
  }

  @Internal
  public Optional<CatalogueImage> readIntact() {
    return readFirst(false);
  }

  private Optional<CatalogueImage> salvage() {
    Optional<CatalogueImage> image = readFirst(true);
    if (image.isPresent()) {
      LOG.warn("the store's checkpoint has lost its older commit records; no rows are affected");
    }
    return image;
  }

  private Optional<CatalogueImage> readFirst(boolean allowsLoss) {
    for (Head head : heads()) {
      List<ByteString> pages = head.content.getJournalPagesList();
      Optional<CatalogueImage> image =
          read(head).flatMap(rest -> JournalPages.join(rest, pages, this::document, allowsLoss));
      if (image.isPresent()) {
        return image;
      }
    }
    return Optional.empty();
  }

  /** Empty when a part is missing or damaged. */
  private Optional<CatalogueImage> read(Head head) {
    ByteBuffer all = ByteBuffer.allocate(head.content.getBytes());
    for (int part = 0; all.hasRemaining(); part++) {
      byte[] bytes = document(partName(head.number, part));
      if (bytes.length == 0 || bytes.length > all.remaining()) {
        return Optional.empty();
      }
      all.put(bytes);
    }
    return Arrays.equals(ChunkId.of(all.array()).hash(), head.content.getHash().toByteArray())
        ? Optional.of(CatalogueImage.decode(all.array()))
        : Optional.empty();
  }

  /** Empty for a document that is absent or that the database reports as corrupt. */
  private byte[] document(String name) {
    try {
      byte[] bytes = await(store.get(name));
      return bytes == null ? new byte[0] : bytes;
    } catch (StoreException e) {
      if (e.reason() != StoreException.Reason.CORRUPT) {
        throw e;
      }
      return new byte[0];
    }
  }

  /** Writes a checkpoint of format 1, and removes all before it but the last complete one. */
  public Head write(CatalogueImage image) {
    return write(image, false);
  }

  /** The same, in format 2 if that is allowed and the journal fills a page. */
  Head write(CatalogueImage image, boolean allowsPages) {
    List<String> before = await(store.names());
    long last = before.stream().mapToLong(Checkpoints::number).max().orElse(0);
    long kept =
        before.stream()
            .filter(n -> n.endsWith(HEAD))
            .mapToLong(Checkpoints::number)
            .max()
            .orElse(0);
    long next = last + 1 + (last - kept) % 2; // odd if the kept one is even, and vice versa
    var journal =
        allowsPages ? JournalPages.split(image, next) : new JournalPages(List.of(), image);
    replacePages(before, kept, journal.pages());
    String number = String.format(Locale.ROOT, "%0" + NUMBER_DIGITS + "d", next);
    ByteString bytes = journal.rest().encode();
    for (int from = 0; from < bytes.size(); from += PART_BYTES) {
      ByteString part = bytes.substring(from, Math.min(bytes.size(), from + PART_BYTES));
      await(store.put(partName(number, from / PART_BYTES), part.toByteArray()));
    }
    CheckpointHead head =
        CheckpointHead.newBuilder()
            .setFormat(journal.pages().isEmpty() ? PLAIN_FORMAT : PAGED_FORMAT)
            .addAllJournalPages(journal.pages().stream().map(Page::hash).toList())
            .setHistory(image.history().toProto())
            .setCommit(image.state().commit())
            .setBytes(bytes.size())
            .setHash(ByteString.copyFrom(ChunkId.of(bytes.asReadOnlyByteBufferList()).hash()))
            .setCondemnEpoch(image.state().condemnEpoch())
            .setChanges(changes(image.state()))
            .build();
    ByteString hash = ByteString.copyFrom(ChunkId.of(head.toByteArray()).hash());
    await(store.put(number + HEAD, hash.concat(head.toByteString()).toByteArray()));
    pagedWrites += allowsPages ? 1 : 0;
    return new Head(number, head);
  }

  /** Leaves only the kept checkpoint and the given pages in the store. */
  private void replacePages(List<String> stored, long kept, List<Page> pages) {
    var obsolete = new LinkedHashSet<>(stored);
    if (kept > 0) {
      obsolete.removeIf(name -> number(name) == kept || name.startsWith(JournalPages.prefix(kept)));
    }
    boolean verifies = pagedWrites % VERIFY_PERIOD < 2;
    var missing = new ArrayList<Page>();
    for (Page page : pages) {
      if (obsolete.contains(page.name())
          && (!verifies || JournalPages.hash(document(page.name())).equals(page.hash()))) {
        obsolete.remove(page.name());
      } else {
        missing.add(page);
      }
    }
    // First: on a disk that is filling up, attempts must not pile up.
    await(store.delete(List.copyOf(obsolete)));
    for (List<Page> batch : Batching.of(missing, PAGES_IN_FLIGHT)) {
      var puts = batch.stream().map(page -> store.put(page.name(), page.content().toByteArray()));
      await(Future.join(puts.toList()));
    }
  }

  /** A number that rises with every change worth a checkpoint, which a readiness probe is not. */
  static long changes(CatalogueState state) {
    return state.commit()
        + state.runsEpoch()
        + state.condemnEpoch()
        + state.floor()
        + state.roster().epoch()
        + state.registers().epoch();
  }

  /** Removes all checkpoints. */
  void clear() {
    await(store.delete(await(store.names())));
  }

  private static String partName(String number, int part) {
    return String.format(Locale.ROOT, "%s-part-%04d", number, part);
  }

  /** 0 for a page, and for a name that is damaged. */
  private static long number(String name) {
    return name.matches("[0-9]{" + NUMBER_DIGITS + "}-.*")
        ? Long.parseLong(name.substring(0, NUMBER_DIGITS))
        : 0;
  }

  private static <T> T await(Future<T> call) {
    return Blocking.await(call, "the store");
  }
}
