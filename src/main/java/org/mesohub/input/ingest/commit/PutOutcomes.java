package org.mesohub.input.ingest.commit;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.PutExtent;
import org.mesohub.api.PutFindings;
import org.mesohub.api.PutOptions;
import org.mesohub.api.PutOutcome;
import org.mesohub.observation.notice.Notice;
import org.mesohub.proto.internal.v1.CommitRecord;
import org.mesohub.proto.internal.v1.Put;
import org.mesohub.proto.internal.v1.Token;
import org.mesohub.proto.internal.v1.TokenRecord;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.catalog.TokenWindow;
import org.mesohub.storage.segment.ChunkId;
import org.mesohub.storage.segment.Conflicts;

/** Builds the outcome of a put: as a response, as the log's record for retries, or as an error. */
public final class PutOutcomes {
  /** Most rejects included in a response. */
  private static final int FIRST_REJECTS_MAX = 20;

  private PutOutcomes() {}

  static PutOutcome of(PutInfo info, PutTally tally, long commit) {
    return of(info, tally, commit, false, "", info.findings());
  }

  static PutOutcome of(PutJob job, PutTally tally, long commit, Conflicts conflicts) {
    PutInfo info = job.info();
    PutFindings own = info.with(tally.warnings(info.format())).findings();
    PutFindings all = ConflictReport.addTo(own, info.format(), conflicts);
    PutOutcome.Span days = info.span();
    // A file that repeats stored rows is a growing one, not a peer's download.
    PutExtent extent =
        days != null
                && tally.changes()
                && tally.unchanged() == 0
                && DownloadSigns.mayBeDownload(info.format())
            ? job.rows().extent(days)
            : null;
    return of(info, tally, commit, false, "", all.withExtent(extent));
  }

  private static PutOutcome of(
      PutInfo info,
      PutTally tally,
      long commit,
      boolean replayed,
      String takenBy,
      PutFindings findings) {
    return new PutOutcome(
        tally.stored(),
        tally.unchanged(),
        tally.corrected(),
        info.rejected(),
        tally.future(),
        commit,
        info.putId(),
        info.format(),
        replayed,
        info.stations(),
        info.days(),
        info.firstRejects().subList(0, Math.min(FIRST_REJECTS_MAX, info.firstRejects().size())),
        info.span(),
        takenBy,
        info.withoutPosition(),
        findings);
  }

  /** Returns the outcome of an overflow put, whose rows another cluster has stored. */
  public static PutOutcome overflowed(PutInfo info, PutTally tally, PutOutcome remote) {
    PutFindings own = info.findings();
    Stream<Notice> warnings =
        remote.findings().warnings().stream()
            .filter(text -> !own.warnings().contains(text))
            .map(Notice::warning);
    var findings =
        PutFindings.of(
            own.rejectedCells(),
            Stream.concat(own.notices().stream(), warnings).distinct().toList());
    return of(info, tally, 0, remote.replayed(), remote.takenBy(), findings);
  }

  static org.mesohub.proto.internal.v1.PutOutcome toProto(PutInfo info, PutTally tally) {
    return org.mesohub.proto.internal.v1.PutOutcome.newBuilder()
        .setStored(tally.stored())
        .setUnchanged(tally.unchanged())
        .setCorrected(tally.corrected())
        .setRejected(info.rejected())
        .setRejectedCells(info.findings().rejectedCells())
        .setFuture(tally.future())
        .setPutId(info.putId())
        .setFormat(info.format())
        .setStations(info.stations())
        .setDays(info.days())
        .build();
  }

  /** The author of a put, for the journal. */
  static CommitRecord.Builder record(PutInfo info) {
    return CommitRecord.newBuilder()
        .setPrincipal(info.options().principal())
        .setSource(info.options().source());
  }

  /** The authors of puts that share a commit, added to their {@link PutShares}. */
  static CommitRecord.Builder record(List<PutJob> jobs, CommitRecord shares) {
    CommitRecord.Builder record = record(jobs.get(0).info()).mergeFrom(shares);
    List<String> sources = jobs.stream().map(job -> job.info().options().source()).toList();
    boolean oneSource = sources.stream().allMatch(record.getSource()::equals);
    for (int i = 0; i < sources.size(); i++) {

      (i < shares.getPutsCount() ? record.getPutsBuilder(i) : record.addPutsBuilder())
          .setSource(oneSource ? "" : sources.get(i))
          .setReading(jobs.get(i).info().reading());
    }
    return oneSource ? record : record.clearSource();
  }

  /** Returns a put's record in the log: its outcome and idempotency token. */
  public static Put put(PutInfo info, PutTally tally) {
    var put = Put.newBuilder().setOutcome(toProto(info, tally));
    PutOptions.Token token = info.options().token();
    if (token != null) {
      put.setToken(
          Token.newBuilder()
              .setClient(token.client())
              .setSequence(token.sequence())
              .setContent(ByteString.copyFrom(content(info).hash())));
    }
    return put.build();
  }

  public static PutOutcome replayed(TokenRecord record) {
    var first = record.getOutcome();
    return new PutOutcome(
        first.getStored(),
        first.getUnchanged(),
        first.getCorrected(),
        first.getRejected(),
        first.getFuture(),
        first.getTakenBy().isEmpty() ? first.getCommit() : 0,
        first.getPutId(),
        first.getFormat(),
        true,
        first.getStations(),
        first.getDays(),
        List.of(),
        null,
        first.getTakenBy(),
        0,
        new PutFindings(first.getRejectedCells(), List.of(), List.of()));
  }

  /**
   * Returns the error for a token that is reused with other content, expired or over the limit;
   * otherwise null.
   */
  public static @Nullable ApiException refusal(
      TokenWindow.Verdict verdict, PutOptions.Token token) {
    String name = "token (" + token.client() + ", " + token.sequence() + ")";
    if (verdict instanceof TokenWindow.Verdict.OtherContent) {
      return new ApiException(
          ApiException.Reason.TOKEN_CONFLICT,
          name + " was used with different content; use a higher sequence for a new put");
    }
    if (verdict instanceof TokenWindow.Verdict.Expired) {
      return new ApiException(
          ApiException.Reason.TOKEN_EXPIRED,
          name
              + " has expired (tokens are retained for 24 hours, up to a million); check what is"
              + " stored, then use a higher sequence");
    }
    if (verdict instanceof TokenWindow.Verdict.Full) {
      return ApiException.overloaded(
          "more than "
              + TokenWindow.TOKENS_MAX
              + " puts with tokens in 24 hours; try again later, or put more rows at once");
    }
    return null;
  }

  /** Compares the token and content of a put with the recorded ones. */
  public static TokenWindow.Verdict verdict(
      CatalogueState state, PutInfo info, PutOptions.Token token) {
    return state.tokens().check(token.client(), token.sequence(), content(info));
  }

  private static ChunkId content(PutInfo info) {
    return Objects.requireNonNull(info.content(), "a put with a token has its bytes hashed");
  }
}
