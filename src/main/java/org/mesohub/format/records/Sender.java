package org.mesohub.format.records;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.ReaderOptions;
import org.mesohub.format.table.heading.Heading;
import org.mesohub.format.table.heading.HeadingVocabulary;
import org.mesohub.format.table.heading.KeyHeadings;
import org.mesohub.format.table.heading.SenderNames;

/** The programs whose JSON records are read without a mapping. */
enum Sender {
  TTS("tts"),
  RTL_433(SenderNames.RTL_433),
  WEEWX(SenderNames.WEEWX);

  static final String STATION = "station";
  static final String TIME = "time";

  /** What rtl_433 may write before the model. */
  private static final Set<String> BEFORE_MODEL = Set.of(TIME, "protocol", "description", "tag");

  /** What rtl_433's option {@code -K gpsd} adds. */
  private static final Set<String> POSITION_TAGS = Set.of("lat", "lon", "alt");

  /** The keys of rtl_433's log lines, statistics and tuner reports. */
  private static final List<Set<String>> RECEIVER_REPORTS =
      List.of(
          Set.of("src", "lvl", "msg"),
          Set.of("enabled", "frames.count"),
          Set.of("center_frequency"));

  /** The name of the format. */
  final String format;

  Sender(String format) {
    this.format = format;
  }

  /** The sender that the options name; null for none. */
  static @Nullable Sender selected(ReaderOptions options) {
    return Stream.of(values())
        .filter(sender -> sender.format.equals(options.profiles().selected()))
        .findFirst()
        .orElse(null);
  }

  /** The sender of a record; null for none, or if the options describe the record otherwise. */
  static @Nullable Sender of(JsonRecord row, ReaderOptions options) {
    if (!options.profiles().selected().isEmpty()) {
      return selected(options);
    }
    return SenderTable.mapsTime(options.hints().mapping()) ? null : recognized(row);
  }

  /**
   * The sender of a file, by its first record. Unless it is selected, only a file that is no plain
   * table has one: a plain table keeps the stations and columns that its keys give.
   */
  static @Nullable Sender ofFile(JsonRecord first, ReaderOptions options) {
    Sender sender = of(first, options);
    if (sender == null || sender == selected(options)) {
      return sender;
    }
    Set<String> names = first.values.keySet();
    boolean needsSender =
        sender == TTS || (sender == WEEWX && names.containsAll(Set.of("usUnits", "outTemp")));
    boolean wouldLoseStation =
        names.stream()
            .filter(name -> !(sender == WEEWX && name.equals(STATION)))
            .anyMatch(name -> KeyHeadings.STATION.contains(Heading.of(name).key()));
    return needsSender && !wouldLoseStation ? sender : null;
  }

  /** Whether a record can be of this sender, which need not make it recognizable. */
  boolean mayHaveSent(JsonRecord row) {
    return switch (this) {
      case TTS -> Uplinks.prefix(row) != null;
      case RTL_433 -> row.values.containsKey("model") || isRtl433(row);
      case WEEWX ->
          row.values.containsKey("usUnits") || !(TTS.mayHaveSent(row) || RTL_433.mayHaveSent(row));
    };
  }

  /** The sender that a record's keys show; null for none. */
  static @Nullable Sender recognized(JsonRecord row) {
    if (Uplinks.prefix(row) != null) {
      return TTS;
    }
    if (row.values.containsKey("usUnits") && row.values.containsKey(STATION)) {
      return WEEWX;
    }
    Sender sender = isWeewx(row) ? WEEWX : isRtl433(row) ? RTL_433 : null;
    return sender == null || namesStation(row) ? null : sender;
  }

  private static boolean namesStation(JsonRecord row) {
    return row.values.keySet().stream()
        .map(name -> Heading.of(name).key())
        .anyMatch(key ->
            KeyHeadings.STATION.contains(key)
                || (KeyHeadings.STATION_FALLBACK.contains(key) && !key.equals("id")));
  }

  private static boolean isWeewx(JsonRecord row) {
    return row.values.containsKey("dateTime")
        && row.values.keySet().stream()
            .anyMatch(name -> name.matches("usUnits|outTemp(_[CF])?|outHumidity"));
  }

  private static boolean isRtl433(JsonRecord row) {
    Set<String> names = row.values.keySet();
    if (!names.contains("model")) {
      return RECEIVER_REPORTS.stream().anyMatch(names::containsAll);
    }
    if (names.contains("mic") || row.cell("type").equals("TPMS")) {
      return true;
    }
    // Any table may have a model, so its keys must be rtl_433's, in its order or sorted.
    List<String> order = List.copyOf(names);
    boolean isInOrder =
        BEFORE_MODEL.containsAll(order.subList(0, order.indexOf("model")))
            || order.equals(order.stream().sorted().toList());
    return (names.contains("battery_ok") || (isInOrder && row.cell("model").contains("-")))
        && names.stream().noneMatch(Sender::isOtherHeading);
  }

  private static boolean isOtherHeading(String name) {
    return !POSITION_TAGS.contains(name)
        && SenderNames.column(SenderNames.RTL_433, name).isEmpty()
        && HeadingVocabulary.column(Heading.of(name)).isPresent();
  }
}
