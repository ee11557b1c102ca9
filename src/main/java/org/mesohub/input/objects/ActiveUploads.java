package org.mesohub.input.objects;

import io.vertx.core.Vertx;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.ObjectApi.Upload;
import org.mesohub.api.admission.Shares;
import org.mesohub.storage.segment.ChunkId;

/**
 * The registry of uploads in progress: allows one connection per upload, and gives each caller a
 * fair share of the slots. Thread-safe.
 */
final class ActiveUploads {
  /** An upload of which nothing came for so long may be taken over by another connection. */
  private static final long SILENT_NANOS = 5_000_000_000L;

  /** Silence after which an upload gives its place to others when there is none. */
  private static final long IDLE_NANOS = 60_000_000_000L;

  /**
   * @param upload null while it is about to begin
   */
  private record Place(String caller, @Nullable ObjectUpload upload) {}

  private final int max;
  private final Shares places;
  private final Map<ChunkId, Place> open = new HashMap<>();

  ActiveUploads(int max) {
    this.max = max;
    this.places = new Shares(max);
  }

  long count() {
    return places.taken();
  }

  /** Takes a place. Fails as UNAVAILABLE when the upload has one, as OVERLOADED without any. */
  synchronized void enter(ChunkId name, String caller) {
    Place same = open.get(name);
    if (same != null) {
      if (isSilent(same, SILENT_NANOS)) {
        close(same);
      }
      throw ApiException.unavailable(
          "the same upload is in progress on another connection; try again when it has finished,"
              + " or with another token");
    }
    if (!places.tryTake(caller, 1)) {
      open.values().stream()
          .filter(other -> isSilent(other, IDLE_NANOS))
          .forEach(ActiveUploads::close);
      throw ApiException.overloaded(
          "%d uploads are in progress; the limit is %d, lower for a single client; nothing was stored, try again when one has finished"
              .formatted(open.size(), max));
    }
    open.put(name, new Place(caller, null));
  }

  private static boolean isSilent(Place place, long nanos) {
    return place.upload != null && place.upload.isSilent(nanos);
  }

  private static void close(Place place) {
    if (place.upload != null) {
      place.upload.closeLater();
    }
  }

  /** Notes what came of a place: an object that is there already needs none. */
  synchronized void opened(ChunkId name, Upload upload) {
    if (upload instanceof ObjectUpload begun) {
      begun.on(Vertx.currentContext());
      open.computeIfPresent(name, (same, place) -> new Place(place.caller, begun));
    } else {
      leave(name);
    }
  }

  /** Gives a place back; idempotent. */
  synchronized void leave(ChunkId name) {
    Place place = open.remove(name);
    if (place != null) {
      places.give(place.caller, 1);
    }
  }
}
