package org.mesohub.observation.station;

import java.util.HashMap;
import java.util.Map;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;

/**
 * Lets edits share their equal texts and changes, which halves the heap of a station list, and
 * estimates the heap of what it has returned. Not thread-safe.
 */
public final class EditInterner {
  /** An edit with its stamped copy and its key, without its change. */
  public static final int EDIT_BYTES = 144;

  /** A change without its texts, and its entries in the indexes of stations or rules. */
  private static final int CHANGE_BYTES = 288;

  private static final int TEXT_BYTES = 44;
  private static final int MAP_ENTRY_BYTES = 24;

  /** Frequent texts return at once after the table is cleared. */
  private static final int TEXTS_MAX = 1 << 15;

  private final Map<String, String> texts = new HashMap<>();
  private final Map<Change, Change> changes = new HashMap<>();
  private long heapBytes;

  /** An equal edit. */
  public Edit intern(Edit edit) {
    heapBytes += EDIT_BYTES;
    Change change = changes.get(edit.change());
    if (change == null) {
      change = copy(edit.change());
      changes.put(change, change);
    }
    return new Edit(
        new StationKey(text(edit.station().network()), text(edit.station().station())),
        edit.period().equals(TimeRange.ALL) ? TimeRange.ALL : edit.period(),
        change,
        text(edit.reason()),
        edit.stamp(),
        edit.index(),
        edit.isPublic());
  }

  /** Counts an edit that another interner has returned, and shares its change from now on. */
  public void retain(Edit edit) {
    changes.remove(intern(edit).change());
    changes.put(edit.change(), edit.change());
  }

  private Change copy(Change change) {
    heapBytes += CHANGE_BYTES;
    if (change instanceof Change.Describe line) {
      return new Change.Describe(
          Description.from(field -> text(line.values().get(field))),
          line.cleared(),
          texts(line.identifiers()),
          texts(line.attributes()),
          line.keepsHistory());
    }
    if (change instanceof Change.Sensor sensor) {
      return new Change.Sensor(
          text(sensor.variable()),
          text(sensor.height()),
          text(sensor.model()),
          text(sensor.serial()));
    }
    return change instanceof Change.Note note ? new Change.Note(text(note.text())) : change;
  }

  private Map<String, String> texts(Map<String, String> own) {
    heapBytes += (long) MAP_ENTRY_BYTES * own.size();
    var shared = new HashMap<String, String>();
    own.forEach((key, value) -> shared.put(text(key), text(value)));
    return shared;
  }

  private String text(String text) {
    if (texts.size() == TEXTS_MAX) {
      texts.clear();
    }
    String known = texts.putIfAbsent(text, text);
    if (known != null) {
      return known;
    }
    heapBytes += TEXT_BYTES + (text.chars().allMatch(c -> c <= 0xff) ? 1L : 2L) * text.length();
    return text;
  }

  public long heapBytes() {
    return heapBytes;
  }
}
