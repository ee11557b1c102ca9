package org.mesohub.grpc;

import static org.mesohub.api.ApiException.invalid;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.mesohub.api.routing.Sharing;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.rules.EditCheck;
import org.mesohub.observation.station.Change;
import org.mesohub.observation.station.Edit;
import org.mesohub.observation.station.Period;
import org.mesohub.observation.station.RecordHistory;
import org.mesohub.observation.station.Stamp;
import org.mesohub.proto.v1.PassedEdits;
import org.mesohub.proto.v1.PassedRows;
import org.mesohub.proto.v1.StationEdit;
import org.mesohub.proto.v1.StationHistory;
import org.mesohub.storage.catalog.EditCodec;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Edits and histories on the wire between clusters. Reading fails as INVALID. */
public final class PeerEditCodec {
  private static final Logger LOG = LoggerFactory.getLogger(PeerEditCodec.class);

  /** Most bytes of edits per message, so that they fit into one entry of the receiver's log. */
  private static final int BYTES_MAX = 512 << 10;

  private static final Pattern BATCH = Pattern.compile("[0-9a-z]{1,32}");
  private static final Pattern CLUSTER = Pattern.compile("\\P{Cntrl}{1,128}");

  private PeerEditCodec() {}

  /** Returns an edit without its author and commit, which are private to its cluster. */
  public static Edit exported(Edit edit) {
    Stamp own = edit.stamp();
    return edit.stamped(
        new Stamp(own.batch(), own.cluster(), 0, own.timeMicros(), "", own.source()), edit.index());
  }

  /** The replication messages for some edits, in their order; empty if there are no edits. */
  public static List<PassedRows> messages(String cluster, List<Edit> edits, Sharing sharing) {
    var messages = new ArrayList<PassedRows>();
    var part = new ArrayList<StationEdit>();
    int bytes = 0;
    for (Edit edit : edits) {
      StationEdit next = EditCodec.writeForPeer(exported(edit));
      if (!part.isEmpty() && bytes + next.getSerializedSize() > BYTES_MAX) {
        messages.add(message(cluster, part, sharing));
        part.clear();
        bytes = 0;
      }
      part.add(next);
      bytes += next.getSerializedSize();
    }
    if (!part.isEmpty()) {
      messages.add(message(cluster, part, sharing));
    }
    return messages;
  }

  /** Returns an empty message that probes whether the receiver can store edits. */
  public static PassedRows probe(String cluster) {
    return message(cluster, List.of(), Sharing.OPEN);
  }

  private static PassedRows message(String cluster, List<StationEdit> edits, Sharing sharing) {
    List<String> networks = edits.stream().map(StationEdit::getNetwork).distinct().toList();
    return PassedRows.newBuilder()
        .setCluster(cluster)
        .setEdits(PassedEdits.newBuilder().addAllEdits(edits))
        .addAllClosed(PassedCodec.restrictedNetworks(cluster, networks, sharing))
        .build();
  }

  /**
   * Validates edits and names their cluster. An invalid entry of a history is logged and left out:
   * it changes no value, and must not hold up the rows.
   */
  public static List<Edit> read(List<StationEdit> messages, String sender) {
    var edits = new ArrayList<Edit>(messages.size());
    String skipped = null;
    for (StationEdit message : messages) {
      Edit edit = null;
      try {
        edit = stamped(EditCodec.read(message), sender);
        EditCheck.check(edit);
        edits.add(edit);
      } catch (IllegalArgumentException e) {
        skipped =
            "edit of %.64s/%.64s: %s"
                .formatted(message.getNetwork(), message.getStation(), e.getMessage());
        if (edit == null || !(edit.change() instanceof Change.Entry)) {
          throw invalid(skipped);
        }
      }
    }
    if (skipped != null) {
      LOG.warn(
          "ignored {} invalid station records of cluster {}, the last: {}",
          messages.size() - edits.size(),
          sender,
          skipped);
    }
    return edits;
  }

  private static Edit stamped(Edit edit, String sender) {
    Stamp stamp = exported(edit).stamp();
    stamp = stamp.cluster().isEmpty() ? stamp.inCluster(sender) : stamp;
    if (!BATCH.matcher(stamp.batch()).matches()
        || !CLUSTER.matcher(stamp.cluster()).matches()
        || stamp.timeMicros() < 1
        || stamp.timeMicros() >= TimeRange.TIME_END_MICROS
        || stamp.source().length() > EditCheck.TEXT_BYTES_MAX
        || edit.index() < 0) {
      throw new IllegalArgumentException("its stamp needs a batch id, a cluster and a time");
    }
    return edit.stamped(stamp, edit.index());
  }

  /**
   * Decodes a history, and checks that its periods cover all times in order and its fields are
   * valid.
   */
  static RecordHistory read(StationHistory message, StationKey station) {
    try {
      RecordHistory history = EditCodec.read(message);
      long end = TimeRange.ALL.fromMicros();
      for (Period period : history.periods()) {
        if (period.range().fromMicros() != end) {
          throw new IllegalArgumentException("its periods are not contiguous");
        }
        end = period.range().toMicros();
        changes(period, false)
            .forEach(change -> EditCheck.check(new Edit(station, period.range(), change, "")));
      }
      if (end != TimeRange.ALL.toMicros()) {
        throw new IllegalArgumentException("its last period has an end");
      }
      for (Edit note : history.notes()) {
        if (!(note.change() instanceof Change.Note)) {
          throw new IllegalArgumentException("one of its notes has no text");
        }
        EditCheck.check(note);
      }
      history
          .formerIds()
          .forEach(
              id -> EditCheck.check(new Edit(station, TimeRange.ALL, new Change.Rename(id), "")));
      return history;
    } catch (IllegalArgumentException e) {
      throw invalid("history of station " + station + ": " + e.getMessage());
    }
  }

  /** The changes that state the facts of a period. */
  public static Stream<Change> changes(Period period, boolean keepsHistory) {
    return Stream.concat(
        Stream.of(
            new Change.Describe(
                period.description(),
                Set.of(),
                period.identifiers(),
                period.attributes(),
                keepsHistory)),
        period.sensors().stream());
  }
}
