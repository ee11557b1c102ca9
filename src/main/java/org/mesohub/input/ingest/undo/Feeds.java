package org.mesohub.input.ingest.undo;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.mesohub.format.FieldChanges;
import org.mesohub.proto.internal.v1.CommitRecord;
import org.mesohub.proto.internal.v1.RecordedPut;
import org.mesohub.storage.catalog.Journal;

/**
 * Tells automatic commits from those of people. A logger or a script puts files as a person does,
 * so it is recognized by its schedule.
 */
final class Feeds {
  /** A feed has put in this many different hours of one UTC day. */
  private static final int HOURS_MIN = 12;

  private static final String MQTT_PRINCIPAL = "mqtt";
  private static final Pattern NUMBERS = Pattern.compile("[0-9]+");

  /** The name is that of the source without its numbers, which may be a date or a counter. */
  private record Sender(String principal, String name) {
    Sender(CommitRecord record, RecordedPut put) {
      this(record.getPrincipal(), NUMBERS.matcher(Journal.source(record, put)).replaceAll(""));
    }
  }

  private record SenderDay(Sender sender, long day) {}

  private final Map<SenderDay, Integer> hourMasks = new HashMap<>();
  private final Set<Sender> scheduled = new HashSet<>();

  Feeds(Stream<CommitRecord> records) {
    records.filter(record -> record.getKind() == CommitRecord.Kind.PUT).forEach(this::add);
  }

  private void add(CommitRecord record) {
    long hour = TimeUnit.MICROSECONDS.toHours(record.getTimeUs());
    for (RecordedPut put : record.getPutsList()) {
      var day = new SenderDay(new Sender(record, put), hour / 24);
      if (Integer.bitCount(hourMasks.merge(day, 1 << (hour % 24), (a, b) -> a | b)) >= HOURS_MIN) {
        scheduled.add(day.sender());
      }
    }
  }

  boolean made(CommitRecord record, RecordedPut put) {
    return switch (record.getKind()) {
      case COPY, OBJECT -> true;
      case PUT, REPLACE ->
          FieldChanges.SENDER_SOURCES.contains(Journal.source(record, put))
              || record.getPrincipal().equals(MQTT_PRINCIPAL)
              || scheduled.contains(new Sender(record, put));
      default -> false;
    };
  }
}
