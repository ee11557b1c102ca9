package org.mesohub.storage.catalog;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.station.Description;
import org.mesohub.observation.station.Edit;
import org.mesohub.proto.internal.v1.StationEntry;
import org.mesohub.proto.internal.v1.StationPage;
import org.mesohub.storage.segment.CorruptChunkException;

/** Station descriptions and edits to and from the pages that the store keeps: deflated protobuf. */
public final class StationPages {
  /** Of a page of descriptions. */
  static final int FORMAT = 1;

  static final int EDITS_FORMAT = 2;

  public static final int PAGE_STATIONS_MAX = 4_096;

  /**
   * Bytes of a page before it is deflated, at most; so that it fits the store however long names
   * are.
   */
  private static final int PAGE_BYTES_MAX = 1 << 20;

  private StationPages() {}

  /** Pages of stations in ascending order. */
  public static List<byte[]> encode(Collection<StationDescription> ascending) {
    return pages(
        FORMAT, ascending.stream().map(StationPages::entry), StationPage.Builder::addStations);
  }

  /** Pages of the edits of one batch, without their stamp. */
  public static List<byte[]> encodeEdits(List<Edit> edits) {
    return pages(
        EDITS_FORMAT,
        edits.stream().map(edit -> EditCodec.unstamped(edit).build()),
        StationPage.Builder::addEdits);
  }

  private static <T extends MessageLite> List<byte[]> pages(
      int format, Stream<T> entries, BiConsumer<StationPage.Builder, T> add) {
    List<byte[]> pages = new ArrayList<>();
    var page = StationPage.newBuilder().setFormat(format);
    int count = 0;
    int bytes = 0;
    for (Iterator<T> left = entries.iterator(); left.hasNext(); count++) {
      T entry = left.next();
      int size = entry.getSerializedSize();
      if (count == PAGE_STATIONS_MAX || (bytes > 0 && bytes + size > PAGE_BYTES_MAX)) {
        pages.add(DeflatedPage.encode(page.build()));
        page.clear().setFormat(format);
        count = 0;
        bytes = 0;
      }
      add.accept(page, entry);
      bytes += size;
    }
    if (count > 0) {
      pages.add(DeflatedPage.encode(page.build()));
    }
    return pages;
  }

  /** The stations of a page. Throws {@link CorruptChunkException}. */
  public static List<StationDescription> decode(byte[] page) {
    return parse(page, FORMAT).getStationsList().stream().map(StationPages::description).toList();
  }

  /** The edits of a page, without a stamp. Throws {@link CorruptChunkException}. */
  public static List<Edit> decodeEdits(byte[] page) {
    return parse(page, EDITS_FORMAT).getEditsList().stream().map(EditCodec::read).toList();
  }

  static StationPage parse(byte[] page, int format) {
    StationPage read;
    try {
      read = StationPage.parseFrom(DeflatedPage.decode(page));
    } catch (InvalidProtocolBufferException e) {
      throw new CorruptChunkException("a page of station descriptions cannot be read", e);
    }
    if (read.getFormat() != format) {
      throw new CorruptChunkException(
          "a page of station descriptions has format " + read.getFormat() + ", not " + format);
    }
    return read;
  }

  private static StationEntry entry(StationDescription station) {
    return StationEntry.newBuilder()
        .setNetwork(station.key().network())
        .setStation(station.key().station())
        .setName(station.name())
        .setState(station.state())
        .setCountry(station.country())
        .setLatitude(station.latitude())
        .setLongitude(station.longitude())
        .setElevation(station.elevation())
        .setNetworkName(station.networkName())
        .setStatus(station.status())
        .setTimeZone(station.timeZone())
        .setSource(station.source())
        .build();
  }

  private static StationDescription description(StationEntry entry) {
    Description description =
        Description.from(field ->
            switch (field) {
              case LATITUDE -> entry.getLatitude();
              case LONGITUDE -> entry.getLongitude();
              case ELEVATION -> entry.getElevation();
              case NAME -> entry.getName();
              case STATE -> entry.getState();
              case COUNTRY -> entry.getCountry();
              case NETWORK_NAME -> entry.getNetworkName();
              case STATUS -> entry.getStatus();
              case TIME_ZONE -> entry.getTimeZone();
            });
    var key = new StationKey(entry.getNetwork(), entry.getStation());
    return new StationDescription(key, description, entry.getSource());
  }
}
