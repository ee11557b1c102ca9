package org.mesohub.format.records;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.Answers;
import org.mesohub.format.FormatException;
import org.mesohub.format.FormatReader;
import org.mesohub.format.Question;
import org.mesohub.format.ReaderOptions;
import org.mesohub.format.RowSink;
import org.mesohub.format.SourceHints;
import org.mesohub.format.json.JsonCursor;
import org.mesohub.format.json.JsonParts;
import org.mesohub.format.profile.Profile;
import org.mesohub.format.table.heading.Heading;
import org.mesohub.format.table.heading.KeyHeadings;
import org.mesohub.format.table.heading.SensorPlaces;
import org.mesohub.format.table.mapping.ColumnMapping;
import org.mesohub.format.table.mapping.ColumnOrigin;
import org.mesohub.format.text.FieldText;
import org.mesohub.format.text.LineSplitter;
import org.mesohub.format.text.Utf8Input;

/** Reads one message: a single object as one record, and any other JSON like a file. */
public final class MessageReader {
  private static final Pattern ISO_TIME = Pattern.compile("[0-9]{4}-[0-9]{2}-[0-9]{2}[T ][0-9]{2}");
  private static final Pattern EPOCH = Pattern.compile("[12][0-9]{9}(?:[0-9]{3}|\\.[0-9]*)?");
  private static final Pattern UPTIME_KEY =
      Pattern.compile("(?i)(.*\\.)?(ts|time|timestamp|epoch)");

  private MessageReader() {}

  /** Throws {@link FormatException} for an invalid mapping. */
  public static void checkMapping(String mapping) {
    if (SenderTable.mapsVariables(mapping) && !SenderTable.mapsTime(mapping)) {
      ColumnMapping.parse(mapping + "\ntime = " + Sender.TIME);
    } else if (!mapping.isEmpty()) {
      SenderTable.extending(mapping);
    }
  }

  /** Returns whether the time of arrival was used. */
  public static boolean read(
      byte[] message, ReaderOptions options, Set<String> matched, RowSink sink) {
    byte[] payload = Utf8Input.of(message);
    int from = LineSplitter.afterMark(payload, 0, payload.length);
    JsonRecord row = onlyObject(payload, from);
    Sender sender = row == null ? null : Sender.of(row, options);
    if (row == null
        || (sender == null && isDocument(row, Outline.of(payload, from, payload.length)))) {
      readAnswered(options, sink, answered -> readDocument(payload, from, answered, sink));
      return false;
    }
    Instant arrival = Instant.EPOCH.plus(options.hints().arrivalMicros(), ChronoUnit.MICROS);
    return sender == null
        ? readPlain(row, arrival, options, matched, sink)
        : SenderTable.readMessage(sender, row, arrival, options, matched, sink);
  }

  /** The record of a payload that is one object; null for other JSON. */
  private static @Nullable JsonRecord onlyObject(byte[] payload, int from) {
    int first = from;
    while (first < payload.length && Character.isWhitespace(payload[first])) {
      first++;
    }
    if (first == payload.length || payload[first] != '{') {
      return null;
    }
    List<JsonRecord> rows = new ArrayList<>();
    JsonParts parts =
        JsonParts.sequence((String name, JsonCursor json) -> {
          if (rows.size() < 2) {
            var row = new JsonRecord(1);
            row.addMembers(json);
            rows.add(row);
          }
        });
    parts.feed(payload, first, payload.length - first);
    if (!parts.ended()) {
      throw new FormatException("the JSON ends too early; check the sender's buffer size");
    }
    return rows.size() == 1 ? rows.get(0) : null;
  }

  /** Whether an object encloses its rows. */
  private static boolean isDocument(JsonRecord row, Outline outline) {
    return !outline.rowMembers.isEmpty() || row.values.containsKey(GeoJsonReader.FEATURES);
  }

  private static void readDocument(byte[] payload, int from, ReaderOptions options, RowSink sink) {
    FormatReader reader = JsonReaders.reader(payload, from, payload.length, options, sink);
    if (reader == null) {
      throw new FormatException(
          "the payload %s is no JSON object; subscribe only to the topics that have whole records"
              .formatted(FieldText.quote(payload, from, payload.length)));
    }
    reader.read(Arrays.copyOfRange(payload, from, payload.length));
  }

  private static void warnOfPlace(JsonRecord row, RowSink sink) {
    for (String key : List.of("location", "room", "place", "sensor")) {
      if (SensorPlaces.isNamedBy(row.cell(key))) {
        sink.warn(
            "the message's '%s' suggests a sensor that is not in the open air, but only the names of fields decide their variables; give its topic a subscription with a mapping"
                .formatted(key));
      }
    }
  }

  private static boolean readPlain(
      JsonRecord row, Instant arrival, ReaderOptions options, Set<String> matched, RowSink sink) {
    SourceHints hints = options.hints();
    Profile profile = hints.mapping().isEmpty() ? options.profiles().selectedProfile() : null;
    String mapping = hints.mapping();
    String time = timeKey(row);
    boolean isTimeMapped = profile != null || SenderTable.mapsTime(mapping);
    if (time != null
        && !isTimeMapped
        && UPTIME_KEY.matcher(time).matches()
        && row.values.keySet().stream().map(Heading::of).filter(KeyHeadings::isTime).count() == 1) {
      row.put(time, new JsonRecord.Value(SenderTable.epochIfUnset(row.cell(time)), true));
    }
    boolean usesArrival =
        time == null
            && (!isTimeMapped
                || List.of(Sender.TIME)
                    .equals(
                        (profile == null ? ColumnMapping.parse(mapping) : profile.mapping())
                            .roles()
                            .get(ColumnMapping.Role.TIME)));
    if (usesArrival) {
      row.put(Sender.TIME, new JsonRecord.Value(arrival.toString(), true));
    }
    if (SenderTable.mapsVariables(mapping)) {
      // The messages of one topic need not all have the same members.
      mapping += "\ncolumns : optional";
      mapping += isTimeMapped ? "" : "\ntime = " + (time == null ? Sender.TIME : time);
      boolean namesStation =
          ColumnMapping.parse(mapping).roles().containsKey(ColumnMapping.Role.STATION);
      mapping += namesStation ? "" : "\nstation = " + Sender.STATION;
    }
    var rules =
        new FieldRules(
            profile == null ? ColumnMapping.parse(mapping) : profile.mapping(), options, matched);
    ArrayFields.expand(row, rules::names, sink);
    if (profile == null && !rules.mapping().isLong() && !rules.mapping().isWide()) {
      rules.saw(row.values.keySet());
      rules.warnOfUnmatched(sink);
    }
    if (profile == null && !SenderTable.mapsVariables(mapping)) {
      rules.warnOfSharedColumns(row.values.keySet(), sink);
      warnOfPlace(row, sink);
    }
    readAnswered(
        options.withHints(hints.withMapping(mapping)),
        sink,
        answered -> {
          var table = new RecordTable(answered, sink);
          if (profile != null) {
            table.profile(names -> profile);
          }
          table.add(row);
          table.finish();
        });
    return usesArrival;
  }

  /**
   * Reads with the answers for single fields. A message cannot be sent again, so the fields whose
   * questions refuse it are kept as they are.
   */
  private static void readAnswered(
      ReaderOptions options, RowSink sink, Consumer<ReaderOptions> read) {
    Answers given = options.answers();
    Map<String, String> kept = new LinkedHashMap<>();
    ReaderOptions answered =
        options.withAnswers(
            given.withLines(
                ColumnOrigin.REMEMBERED,
                (network, fields) ->
                    fields.stream()
                        .map(
                            field -> kept.getOrDefault(field, given.lines(network, List.of(field))))
                        .collect(Collectors.joining("\n"))));
    try {
      read.accept(answered);
    } catch (FormatException e) {
      List<Question> open = e.questions().stream().filter(one -> !one.column().isEmpty()).toList();
      if (open.isEmpty()) {
        throw e;
      }
      open.forEach(one -> kept.put(one.column(), keepingLine(one)));
      read.accept(answered);
      open.forEach(one -> sink.proposed(List.of(one.column()), one));
    }
  }

  private static String keepingLine(Question question) {
    return question.choices().stream()
        .filter(choice -> choice.label().startsWith("keep"))
        .map(Question.Choice::value)
        .findFirst()
        .orElse("");
  }

  /** The member that most likely holds the time; null if none can. */
  private static @Nullable String timeKey(JsonRecord row) {
    String likely = null;
    for (Map.Entry<String, JsonRecord.Value> member : row.values.entrySet()) {
      Heading heading = Heading.of(member.getKey());
      if (member.getValue().isBoolean()) {
        continue;
      }
      if (KeyHeadings.isOnlyTime(heading) || heading.key().equals("year")) {
        return member.getKey();
      }
      String text = member.getValue().text();
      boolean isTime =
          ISO_TIME.matcher(text).lookingAt()
              || (heading.words().contains("at") && EPOCH.matcher(text).matches())
              || (KeyHeadings.isTime(heading) && !text.matches("[0-9]{0,8}(\\.[0-9]*)?"));
      likely = likely == null && isTime ? member.getKey() : likely;
    }
    return likely;
  }
}
