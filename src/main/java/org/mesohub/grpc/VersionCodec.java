package org.mesohub.grpc;

import static org.mesohub.api.ApiException.invalid;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.mesohub.Internal;
import org.mesohub.grpc.wire.RequestCodec;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.proto.v1.DaysPart;
import org.mesohub.proto.v1.InsidePeriod;
import org.mesohub.proto.v1.RevertedVersions;
import org.mesohub.proto.v1.RowDeletion;
import org.mesohub.proto.v1.Station;
import org.mesohub.proto.v1.VersionContext;
import org.mesohub.proto.v1.VersionRequest;
import org.mesohub.storage.catalog.EditCodec;
import org.mesohub.storage.scan.QueryEdits;
import org.mesohub.storage.scan.Selection;
import org.mesohub.storage.scan.VersionRead;
import org.mesohub.storage.segment.Retraction;
import org.mesohub.storage.segment.Tombstone;

/** Version reads and deletions on the wire between clusters. Reading fails as INVALID. */
public final class VersionCodec {
  /** Most unfiltered parts of a request; with more, the entire read is unfiltered. */
  private static final int UNFILTERED_MAX = 256;

  private VersionCodec() {}

  /** Encodes a deletion; the cluster name is empty for this cluster's own. */
  public static RowDeletion write(Tombstone deletion) {
    Tombstone.Author author = Objects.requireNonNull(deletion.exported("").author());
    var selection =
        new Selection(deletion.range(), deletion.stations(), deletion.networks(), null, List.of());
    var message =
        RowDeletion.newBuilder()
            .setCluster(author.cluster())
            .setCommit(author.commit())
            .setTimeUs(author.timeMicros());
    Retraction reverted = author.retraction();
    if (reverted == null) {
      return message.setSelection(FederationCodec.write(selection)).build();
    }
    return message
        .setReverted(
            RevertedVersions.newBuilder()
                .setSelection(FederationCodec.write(selection))
                .addAllCommits(reverted.commits())
                .setSource(reverted.source())
                .setSourceUpTo(reverted.sourceUpTo())
                .setSinceUs(reverted.sinceMicros()))
        .build();
  }

  /** Decodes a deletion into its exported form. */
  public static Tombstone read(RowDeletion message, String sender) {
    RevertedVersions reverted = message.getReverted();
    Selection selection =
        RequestCodec.selection(
            message.hasReverted() ? reverted.getSelection() : message.getSelection());
    TimeRange range = selection.range().intersect(TimeRange.ALL);
    if (!(message.hasReverted() ? reverted.hasSelection() : message.hasSelection())
        || selection.hasFilter()
        || range.isEmpty()
        || message.getCommit() < 1
        || message.getTimeUs() < 1
        || sender.isEmpty()) {
      throw invalid("deletion: needs a cluster, a commit, its time, and a selection of keys");
    }
    Retraction retraction =
        message.hasReverted()
            ? new Retraction(
                reverted.getCommitsList(),
                reverted.getSource(),
                reverted.getSourceUpTo(),
                reverted.getSinceUs())
            : null;
    var author =
        new Tombstone.Author(
            message.getCluster(), message.getCommit(), message.getTimeUs(), retraction);
    return new Tombstone(0, range, selection.networks(), selection.stations(), author)
        .exported(sender);
  }

  @Internal
  public static VersionContext write(VersionRead.Context context) {
    var message = VersionContext.newBuilder();
    context.deletions().forEach(deletion -> message.addDeletions(write(deletion)));
    context.listed().forEach(key -> message.addListed(write(key)));
    context
        .moved()
        .forEach((key, periods) -> {
          for (TimeRange period : periods.isEmpty() ? List.of(new TimeRange(0, 0)) : periods) {
            message
                .addMovedBuilder()
                .setStation(write(key))
                .setFromUs(period.fromMicros())
                .setToUs(period.toMicros());
          }
        });
    // A merge needs no reasons, and a rule must have one.
    context
        .edits()
        .forEach(edit ->
            message.addEdits(
                EditCodec.writeForPeer(PeerEditCodec.exported(edit)).toBuilder()
                    .clearId()
                    .setReason("-")));
    return message.build();
  }

  private static Station write(StationKey key) {
    return Station.newBuilder().setNetwork(key.network()).setId(key.station()).build();
  }

  private static StationKey read(Station station) {
    return new StationKey(station.getNetwork(), station.getId());
  }

  /** Decodes a cluster's context, with exported deletions. */
  public static VersionRead.Context read(VersionContext message, String sender) {
    if (message.getEditsCount() > QueryEdits.EDITS_MAX) {
      throw invalid("versions.edits: at most " + QueryEdits.EDITS_MAX);
    }
    var moved = new HashMap<StationKey, List<TimeRange>>();
    for (InsidePeriod period : message.getMovedList()) {
      List<TimeRange> periods =
          moved.computeIfAbsent(read(period.getStation()), absent -> new ArrayList<>());
      if (period.getFromUs() < period.getToUs()) {
        periods.add(new TimeRange(period.getFromUs(), period.getToUs()));
      }
    }
    return new VersionRead.Context(
        message.getDeletionsList().stream().map(deletion -> read(deletion, sender)).toList(),
        message.getListedList().stream().map(VersionCodec::read).collect(Collectors.toSet()),
        moved,
        PeerEditCodec.read(message.getEditsList(), sender));
  }

  static VersionRequest write(VersionRead read, Selection selection) {
    var message =
        VersionRequest.newBuilder().addAllWhere(FederationCodec.write(selection).getWhereList());
    VersionRead sent = read.unfiltered().size() > UNFILTERED_MAX ? VersionRead.UNFILTERED : read;
    for (VersionRead.Days days : sent.unfiltered()) {
      message.addUnfiltered(
          DaysPart.newBuilder()
              .setFirstDay(days.first())
              .setLastDay(days.last())
              .addAllNetworks(days.networks()));
    }
    return message.build();
  }

  static VersionRead read(VersionRequest message) {
    if (message.getUnfilteredCount() > UNFILTERED_MAX) {
      throw invalid("versions.unfiltered: at most " + UNFILTERED_MAX + " parts");
    }
    return new VersionRead(
        message.getUnfilteredList().stream()
            .map(part ->
                new VersionRead.Days(
                    part.getFirstDay(), part.getLastDay(), Set.copyOf(part.getNetworksList())))
            .toList());
  }
}
