package org.mesohub.input.objects;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.ObjectApi;
import org.mesohub.observation.Day;
import org.mesohub.observation.TimeRange;
import org.mesohub.proto.internal.v1.Entry;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.catalog.ObjectIndex;
import org.mesohub.storage.catalog.StoredObject;
import org.mesohub.storage.catalog.StoredObjects;
import org.mesohub.storage.catalog.StoredObjects.Change;
import org.mesohub.storage.scan.ChunkSource;

/** Finds objects in a pinned state: in its index, and in what has changed since. Blocks. */
final class ObjectDirectory {
  /** Objects looked at for one part of a listing. */
  private static final int PART = 1_000;

  private final ObjectIndex index;

  ObjectDirectory(ChunkSource pages) {
    this.index = new ObjectIndex(pages::page);
  }

  /** The object of an id; null: there is none. */
  @Nullable StoredObject find(CatalogueState state, String id) {
    return state.objects().find(index, id);
  }

  Entry.Builder deletion(CatalogueState state, String id) {
    return state.objects().deletion(index, id);
  }

  StoredObject get(CatalogueState state, String id) {
    StoredObject found = find(state, id);
    if (found == null) {
      throw new ApiException(ApiException.Reason.NOT_FOUND, "there is no object " + id);
    }
    return found;
  }

  /** A walk through the objects that a filter lets pass, some at a time. */
  final class Walk {
    private final StoredObjects objects;
    private final boolean byDay;
    private final String end;
    private final Predicate<StoredObject> filter;
    private @Nullable String next;

    Walk(CatalogueState state, ObjectApi.Filter filter) {
      this.objects = state.objects();
      TimeRange range = filter.range();
      this.byDay = range != null;
      this.filter = object -> filter.lets(object.id(), object.timeMicros(), object.mediaType());
      if (range == null) {
        next = ObjectIndex.idKey(filter.prefix());
        end = next + Character.MAX_VALUE;
      } else {
        next = range.isEmpty() ? null : ObjectIndex.dayKey(range.firstDay(), "");
        end =
            range.isEmpty() ? "" : ObjectIndex.dayKey(new Day(range.lastDay().epochDay() + 1), "");
      }
    }

    /** Some more objects, possibly none; null at the end. */
    @Nullable List<StoredObject> next() {
      String from = next;
      if (from == null) {
        return null;
      }
      var found = new TreeMap<String, StoredObject>();
      var last = new ArrayList<String>(1);
      var seen = new int[1];
      index.scan(
          objects.index(),
          from,
          (key, object) -> {
            if (key.compareTo(end) >= 0) {
              return false;
            }
            if (!objects.changes().containsKey(object.id())) {
              found.put(key, object);
            }
            if (++seen[0] < PART) {
              return true;
            }
            last.add(key + '\0');
            return false;
          });
      String to = last.isEmpty() ? end : last.get(0);
      for (Map.Entry<String, Change> change : objects.changes().entrySet()) {
        StoredObject object = change.getValue().object();
        if (object != null) {
          String key =
              byDay
                  ? ObjectIndex.dayKey(object.day(), object.id())
                  : ObjectIndex.idKey(object.id());
          if (key.compareTo(from) >= 0 && key.compareTo(to) < 0) {
            found.put(key, object);
          }
        }
      }
      next = last.isEmpty() ? null : to;
      return found.values().stream().filter(filter).toList();
    }
  }
}
