package org.mesohub.grpc.wire;

import static org.mesohub.api.ApiException.invalid;

import java.util.TreeSet;
import org.mesohub.api.Commits;
import org.mesohub.observation.TimeRange;
import org.mesohub.proto.v1.CommitInfo;
import org.mesohub.proto.v1.CommitsRequest;
import org.mesohub.proto.v1.CommitsResponse;
import org.mesohub.proto.v1.RevertRequest;
import org.mesohub.proto.v1.RevertResponse;

/** The messages of the methods Commits and Revert. Reading fails as INVALID. */
public final class CommitCodec {
  private static final int LIMIT_DEFAULT = 100;
  private static final int NAME_BYTES_MAX = 256;

  private CommitCodec() {}

  public static Commits.Filter filter(CommitsRequest request) {
    int limit = request.getLimit() == 0 ? LIMIT_DEFAULT : request.getLimit();
    if (limit < 0 || limit > Commits.LIMIT_MAX) {
      throw invalid("limit: " + limit + " is not in 1.." + Commits.LIMIT_MAX + "; request pages");
    }
    if (request.getFirstCommit() < 0 || request.getLastCommit() < 0) {
      throw invalid("first_commit and last_commit: must not be negative, 0 is no bound");
    }
    return new Commits.Filter(
        request.getFirstCommit(),
        request.getLastCommit() == 0 ? Long.MAX_VALUE : request.getLastCommit(),
        new TimeRange(
            request.hasFromUs() ? request.getFromUs() : Long.MIN_VALUE,
            request.hasToUs() ? request.getToUs() : Long.MAX_VALUE),
        request.getSource(),
        request.getPrincipal(),
        request.getNetwork(),
        limit,
        any -> true,
        request.getSkipFeeds());
  }

  public static CommitsResponse page(Commits.Page page) {
    var response =
        CommitsResponse.newBuilder()
            .setNextCommit(page.next())
            .setExpiredUpTo(page.expiredUpTo())
            .setRecordedFrom(page.recordedFrom());
    for (Commits.Change change : page.changes()) {
      describe(response.addCommitsBuilder(), change.subject())
          .setSideEffect(change.isSideEffect())
          .setCommit(change.commit())
          .setTimeUs(change.timeMicros())
          .setKind(change.kind())
          .setPrincipal(change.principal())
          .setSource(change.source())
          .setPutId(change.putId())
          .setStored(change.stored())
          .setCorrected(change.corrected())
          .setUnchanged(change.unchanged())
          .setRejected(change.rejected())
          .setDeleted(change.deleted())
          .setReverts(change.reverts())
          .setRevertedBy(change.revertedBy())
          .addAllNetworks(change.networks());
    }
    return response.build();
  }

  private static CommitInfo.Builder describe(CommitInfo.Builder info, Commits.Subject subject) {
    TimeRange period = subject.period();
    if (period.fromMicros() > TimeRange.TIME_MIN_MICROS) {
      info.setFromUs(period.fromMicros());
    }
    if (period.toMicros() < TimeRange.TIME_END_MICROS) {
      info.setToUs(period.toMicros());
    }
    subject
        .sensors()
        .forEach(one ->
            info.addSensorsBuilder()
                .setTitle(one.title())
                .setFormerMeaning(one.formerMeaning())
                .setMeaning(one.meaning()));
    return info.addAllStations(subject.stations())
        .setHasMoreStations(subject.hasMoreStations())
        .setWholeDays(subject.isOfWholeDays() && info.hasFromUs());
  }

  public static Commits.Revert revert(RevertRequest request, String principal, boolean curates) {
    RequestCodec.bytes("source", request.getSource(), NAME_BYTES_MAX);
    RequestCodec.bytes("put_id", request.getPutId(), NAME_BYTES_MAX);
    return new Commits.Revert(
        request.getCommit(),
        request.getPutId(),
        request.getSource(),
        request.getUpToCommit(),
        request.getDryRun(),
        principal,
        any -> true,
        request.getAllSources(),
        curates,
        request.getKeepAnswers());
  }

  public static RevertResponse reverted(Commits.Reverted outcome) {
    return RevertResponse.newBuilder()
        .setCommit(outcome.commit())
        .setEdits(outcome.edits())
        .setEndsCorrection(outcome.endsCorrection())
        .setBasis(outcome.basis())
        .setAlreadyReverted(outcome.alreadyReverted())
        .setRemoved(outcome.counts().removed())
        .setRestored(outcome.counts().restored())
        .setCorrected(outcome.counts().corrected())
        .setChangedLater(outcome.counts().changedLater())
        .setDroppedDays(outcome.droppedDays())
        .addAllNetworks(new TreeSet<>(outcome.rows().networks()))
        .setKept(outcome.repeated().keptRows())
        .addAllKeptSources(outcome.repeated().keptSources())
        .addAllPutAgain(outcome.repeated().putAgain())
        .setLaterPutsKnown(outcome.repeated().complete())
        .addAllCopies(outcome.copies().stream().map(ResponseCodec::copy).toList())
        .build();
  }
}
