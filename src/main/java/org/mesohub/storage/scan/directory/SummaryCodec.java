package org.mesohub.storage.scan.directory;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.StationKey;
import org.mesohub.storage.scan.ChunkStations;
import org.mesohub.storage.scan.StationPlace;
import org.mesohub.storage.scan.StationSummary;
import org.mesohub.storage.scan.SummaryStore;

/**
 * The bytes of {@link ChunkStations} in a {@link SummaryStore}, which compresses and verifies them.
 * A text or a list of variables is written where it first occurs, and later only as its number.
 */
public final class SummaryCodec {
  /**
   * Files outlive a release. Increase this when their layout changes, or when {@link
   * StationSummary} would make other summaries of the same chunks.
   */
  private static final int FORMAT = 3;

  private static final int NEW = -1;

  private SummaryCodec() {}

  public static byte[] encode(ChunkStations summary) {
    var bytes = new ByteArrayOutputStream();
    try {
      new Writer(new DataOutputStream(bytes)).write(summary);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return bytes.toByteArray();
  }

  /** Null for another format. */
  public static @Nullable ChunkStations decode(byte[] bytes) {
    ByteBuffer in = ByteBuffer.wrap(bytes);
    return in.getInt() == FORMAT ? new Reader(in).read() : null;
  }

  private static final class Writer {
    private final DataOutputStream out;
    private final Map<String, Integer> texts = new HashMap<>();
    private final Map<List<String>, Integer> lists = new HashMap<>();

    Writer(DataOutputStream out) {
      this.out = out;
    }

    void write(ChunkStations summary) throws IOException {
      out.writeInt(FORMAT);
      out.writeInt(summary.firstDay());
      bytes(summary.days().toByteArray());
      out.writeLong(summary.oldestCommit());
      out.writeInt(summary.stations().size());
      for (StationSummary one : summary.stations()) {
        station(one);
      }
    }

    private void station(StationSummary one) throws IOException {
      text(one.key().network());
      text(one.key().station());
      out.writeLong(one.firstMicros());
      out.writeLong(one.lastMicros());
      out.writeLong(one.rows());
      text(one.latitude());
      text(one.longitude());
      text(one.elevation());
      if (isNew(one.variables(), lists)) {
        out.writeInt(one.variables().size());
        for (String variable : one.variables()) {
          text(variable);
        }
      }
      out.writeInt(one.places().size());
      for (StationPlace place : one.places()) {
        out.writeLong(place.sinceMicros());
        out.writeDouble(place.latitude());
        out.writeDouble(place.longitude());
        text(place.elevation());
      }
      out.writeLong(one.positionAgeMicros());
      out.writeLong(one.elevationAgeMicros());
    }

    private void text(String text) throws IOException {
      if (isNew(text, texts)) {
        bytes(text.getBytes(StandardCharsets.UTF_8));
      }
    }

    private <T> boolean isNew(T value, Map<T, Integer> numbers) throws IOException {
      Integer number = numbers.putIfAbsent(value, numbers.size());
      out.writeInt(number == null ? NEW : number);
      return number == null;
    }

    private void bytes(byte[] bytes) throws IOException {
      out.writeInt(bytes.length);
      out.write(bytes);
    }
  }

  private static final class Reader {
    private final ByteBuffer in;
    private final List<String> texts = new ArrayList<>();
    private final List<List<String>> lists = new ArrayList<>();

    Reader(ByteBuffer in) {
      this.in = in;
    }

    ChunkStations read() {
      int firstDay = in.getInt();
      BitSet days = BitSet.valueOf(bytes());
      long oldestCommit = in.getLong();
      var stations = new StationSummary[in.getInt()];
      Arrays.setAll(stations, i -> station());
      return new ChunkStations(List.of(stations), firstDay, days, oldestCommit);
    }

    private StationSummary station() {
      return new StationSummary(
          new StationKey(text(), text()),
          in.getLong(),
          in.getLong(),
          in.getLong(),
          text(),
          text(),
          text(),
          variables(),
          places(),
          in.getLong(),
          in.getLong());
    }

    private List<String> variables() {
      int number = in.getInt();
      if (number != NEW) {
        return lists.get(number);
      }
      var variables = new String[in.getInt()];
      for (int i = 0; i < variables.length; i++) {
        variables[i] = text().intern(); // every sum compares them
      }
      lists.add(List.of(variables));
      return lists.getLast();
    }

    private List<StationPlace> places() {
      var places = new StationPlace[in.getInt()];
      for (int i = 0; i < places.length; i++) {
        places[i] = new StationPlace(in.getLong(), in.getDouble(), in.getDouble(), text());
      }
      return List.of(places);
    }

    private String text() {
      int number = in.getInt();
      if (number != NEW) {
        return texts.get(number);
      }
      texts.add(new String(bytes(), StandardCharsets.UTF_8));
      return texts.getLast();
    }

    private byte[] bytes() {
      var bytes = new byte[in.getInt()];
      in.get(bytes);
      return bytes;
    }
  }
}
