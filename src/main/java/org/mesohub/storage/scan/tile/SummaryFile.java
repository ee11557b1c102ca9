package org.mesohub.storage.scan.tile;

import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.StationKey;
import org.mesohub.storage.scan.DayBlock;
import org.mesohub.storage.scan.DaySummaries;
import org.mesohub.storage.scan.TileStore;

/**
 * The daily summaries of one recipe and period: pages of whole station ids, each with its own
 * dictionary of texts, and a {@link Footer}. An instance reads a file, on one thread at a time.
 */
public final class SummaryFile {
  /** Part of every file name: increment it with any change to the format. */
  public static final int FORMAT = 3;

  public static final Comparator<StationKey> ORDER =
      Comparator.comparing(StationKey::station).thenComparing(StationKey::network);

  private static final int PAGE_BYTES = 16 << 10;

  /**
   * @param renames a hash of the renames that were applied
   * @param rules a hash of the rules of all stations
   * @param records a hash of the station records that gave the zones
   * @param isRefused whether the summaries could not be made
   */
  public record Head(
      DaySummaries.Recipe recipe,
      String renames,
      String rules,
      String records,
      boolean isRefused) {}

  /**
   * What the file holds of a station with rows.
   *
   * @param rules a hash of its rules
   */
  public record Entry(String rules, DayBlock sources, Map<String, DayBlock> blocks) {}

  private record Page(String firstId, long position, int length, int checksum) {}

  private final TileStore store;
  private final String file;
  private final Head head;
  private final List<Page> pages;
  private final Map<StationKey, SequenceReader> entries = new LinkedHashMap<>();
  private List<String> texts = List.of();
  private byte[] bytes = {};
  private int loaded = -1;

  /** Here and in every method, a file that cannot be read is discarded. */
  public SummaryFile(TileStore store, String file) throws IOException {
    this.store = store;
    this.file = file;
    try {
      SequenceReader in = Footer.read(store, file);
      var recipe = new DaySummaries.Recipe(List.copyOf(new LazyList<>(in, SequenceReader::text)));
      head = new Head(recipe, in.text(), in.text(), in.text(), in.integer() == 1);
      pages =
          new LazyList<>(in, at -> new Page(at.text(), at.number(), at.integer(), at.integer()));
    } catch (IOException e) {
      store.discard(file, e);
      throw e;
    }
  }

  public Head head() {
    return head;
  }

  /** None if the period has no column of the recipe. */
  public int pages() {
    return pages.size();
  }

  /** The only page that may have a station id. */
  public int pageOf(String id) {
    int found =
        Collections.binarySearch(pages, new Page(id, 0, 0, 0), Comparator.comparing(Page::firstId));
    return found >= 0 ? found : Math.max(0, -found - 2);
  }

  public List<StationKey> stations(int page) throws IOException {
    load(page);
    return List.copyOf(entries.keySet());
  }

  public @Nullable Entry entry(StationKey station) throws IOException {
    load(entries.containsKey(station) ? loaded : pageOf(station.station()));
    SequenceReader start = entries.get(station);
    if (start == null) {
      return null;
    }
    SequenceReader in = start.at(0);
    var entry = new Entry(texts.get(in.integer()), block(in), new HashMap<>());
    for (int left = in.integer(); left > 0; left--) {
      entry.blocks.put(texts.get(in.integer()), block(in));
    }
    return entry;
  }

  /** All entries, in {@link #ORDER}. */
  public SortedMap<StationKey, Entry> entries() throws IOException {
    var all = new TreeMap<StationKey, Entry>(ORDER);
    for (int page = 0; page < pages(); page++) {
      for (StationKey station : stations(page)) {
        all.put(station, Objects.requireNonNull(entry(station)));
      }
    }
    return all;
  }

  private DayBlock block(SequenceReader in) {
    var own = new String[in.integer()];
    Arrays.setAll(own, i -> texts.get(in.integer()));
    int start = in.section(in.integer()).position();
    return new DayBlock(List.of(own), Arrays.copyOfRange(bytes, start, in.position()));
  }

  private void load(int number) throws IOException {
    if (number == loaded) {
      return;
    }
    Page page = pages.get(number);
    try {
      bytes = store.read(file, page.position, page.length);
      if (Footer.checksum(bytes, 0, bytes.length) != page.checksum) {
        throw new IOException("checksum mismatch at byte " + page.position);
      }
      var in = new SequenceReader(bytes, 0);
      texts = new LazyList<>(in, SequenceReader::text);
      entries.clear();
      for (int left = in.integer(); left > 0; left--) {
        entries.put(new StationKey(in.text(), in.text()), in.section(in.integer()));
      }
      loaded = number;
    } catch (IOException e) {
      store.discard(file, e);
      throw e;
    }
  }

  /**
   * @param entries in {@link #ORDER}
   */
  public static void write(String file, Head head, Map<StationKey, Entry> entries, OutputStream to)
      throws IOException {
    var pages = new ArrayList<Page>();
    long position = 0;
    for (var left = new ArrayDeque<>(entries.entrySet()); !left.isEmpty(); ) {
      String firstId = left.element().getKey().station();
      byte[] bytes = page(left);
      to.write(bytes);
      pages.add(new Page(firstId, position, bytes.length, Footer.checksum(bytes, 0, bytes.length)));
      position += bytes.length;
    }
    Footer.write(
        file,
        out -> {
          LazyList.write(head.recipe.words(), SequenceWriter::text, out);
          out.text(head.renames);
          out.text(head.rules);
          out.text(head.records);
          out.number(head.isRefused ? 1 : 0);
          LazyList.write(pages, SummaryFile::writePage, out);
        },
        to);
  }

  private static void writePage(SequenceWriter out, Page page) {
    out.text(page.firstId);
    out.number(page.position);
    out.number(page.length);
    out.number(page.checksum);
  }

  /** Takes stations until the page is full. */
  private static byte[] page(Deque<Map.Entry<StationKey, Entry>> left) {
    var texts = new LinkedHashMap<String, Integer>();
    var body = new SequenceWriter();
    int count = 0;
    for (String id = "";
        !left.isEmpty()
            && (body.size() < PAGE_BYTES || left.element().getKey().station().equals(id));
        count++) {
      StationKey station = left.element().getKey();
      id = station.station();
      Entry entry = left.remove().getValue();
      var own = new SequenceWriter();
      own.number(texts.computeIfAbsent(entry.rules, absent -> texts.size()));
      writeBlock(entry.sources, texts, own);
      own.number(entry.blocks.size());
      for (Map.Entry<String, DayBlock> block : entry.blocks.entrySet()) {
        own.number(texts.computeIfAbsent(block.getKey(), absent -> texts.size()));
        writeBlock(block.getValue(), texts, own);
      }
      body.text(station.network());
      body.text(id);
      body.number(own.size());
      body.append(own);
    }
    var out = new SequenceWriter();
    LazyList.write(List.copyOf(texts.keySet()), SequenceWriter::text, out);
    out.number(count);
    out.append(body);
    return out.toBytes();
  }

  private static void writeBlock(DayBlock block, Map<String, Integer> texts, SequenceWriter out) {
    out.number(block.texts().size());
    block.texts().forEach(text -> out.number(texts.computeIfAbsent(text, absent -> texts.size())));
    out.number(block.packed().length);
    out.append(block.packed(), 0, block.packed().length);
  }
}
