package org.mesohub.api;

import io.vertx.core.Future;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.mesohub.observation.Column;
import org.mesohub.observation.Day;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.notice.Notice;
import org.mesohub.observation.notice.Severity;
import org.mesohub.observation.station.Change;
import org.mesohub.observation.station.Edit;
import org.mesohub.observation.station.RecordHistory;
import org.mesohub.proto.v1.AsideRequest;
import org.mesohub.proto.v1.AsideResponse;
import org.mesohub.storage.scan.Selection;

/** The station records and rules of this cluster. Failures are {@link ApiException}s. */
public interface StationEdits {
  /** Has no edits, and fails every other operation as INVALID. */
  StationEdits NONE =
      new StationEdits() {
        @Override
        public Future<Outcome> edit(Request request) {
          return unsupported();
        }

        @Override
        public Future<AsideResponse> aside(Aside request) {
          return unsupported();
        }

        @Override
        public Future<List<Entry>> list(Filter filter) {
          return unsupported();
        }

        @Override
        public Future<SortedMap<StationKey, RecordHistory>> histories(Filter filter) {
          return unsupported();
        }

        @Override
        public Future<String> digest(
            TimeRange range, long asOfCommit, boolean withRecords, Predicate<String> networks) {
          return Future.succeededFuture("");
        }

        @Override
        public Future<List<Column>> columnsOf(StationKey station, String heading, long micros) {
          return Future.succeededFuture(List.of());
        }

        @Override
        public Future<List<String>> variablesOf(String heading, Predicate<String> networks) {
          return Future.succeededFuture(List.of());
        }

        @Override
        public Future<Map<StationKey, Set<Column>>> held(Predicate<String> networks) {
          return Future.succeededFuture(Map.of());
        }

        private <T> Future<T> unsupported() {
          return Future.failedFuture(ApiException.invalid("this node has no station records"));
        }
      };

  /** Commits edits atomically, except those that would change nothing. */
  Future<Outcome> edit(Request request);

  /** Lists, applies or discards the rows that puts have set aside. */
  Future<AsideResponse> aside(Aside request);

  /** Lists edits in the order in which they apply. */
  Future<List<Entry>> list(Filter filter);

  /**
   * A hash of the flags, adjustments and renames that decide how the rows of a range are read;
   * empty without any. Unlike the other methods it is open to every reader.
   *
   * @param asOfCommit 0 for the latest
   * @param withRecords whether station records count too, since a move replaces coordinates in rows
   */
  default Future<String> digest(
      TimeRange range, long asOfCommit, boolean withRecords, Predicate<String> networks) {
    // A daily summary is stamped up to a day after the period of its rule.
    var reached =
        new TimeRange(
            Math.max(range.fromMicros(), TimeRange.TIME_MIN_MICROS) - Day.MICROS, range.toMicros());
    var rows = Selection.ALL.withRange(reached);
    var kinds = new HashSet<>(Change.Rule.KINDS);
    kinds.addAll(Set.of("rename", "release"));
    if (withRecords) {
      kinds.addAll(Set.of("describe", "remove"));
    }
    return list(new Filter(rows, kinds, false, asOfCommit, networks))
        .map(all ->
            all.isEmpty()
                ? ""
                : UUID.nameUUIDFromBytes(
                        all.stream()
                            .map(one ->
                                one.edit().change() instanceof Change.Entry
                                    ? one.edit().stamp().batch()
                                    : one.edit().revision() + one.edit().period())
                            .distinct()
                            .toList()
                            .toString()
                            .getBytes(StandardCharsets.UTF_8))
                    .toString());
  }

  /** The variables that the sensor records of some networks give a heading or field. */
  Future<List<String>> variablesOf(String heading, Predicate<String> networks);

  /** The columns in which a station's sensor records store a heading or field at a time. */
  Future<List<Column>> columnsOf(StationKey station, String heading, long micros);

  /** By station, the columns in which each value holds until the next one. Open to every reader. */
  Future<Map<StationKey, Set<Column>>> held(Predicate<String> networks);

  /** The histories of the selected stations, by current id. Ignores kinds and times. */
  Future<SortedMap<StationKey, RecordHistory>> histories(Filter filter);

  /**
   * Edits to commit.
   *
   * @param edits with their networks and the stored names of variables. A withdrawal needs only its
   *     target.
   * @param networks the request fails as FORBIDDEN if it would touch another network
   * @param movesRows whether the caller may put and delete rows, as a shift does
   */
  record Request(
      List<Edit> edits,
      boolean dryRun,
      String principal,
      Predicate<String> networks,
      boolean movesRows) {
    public Request(List<Edit> edits, boolean dryRun, String principal, Predicate<String> networks) {
      this(edits, dryRun, principal, networks, false);
    }

    public Request withNetworks(Predicate<String> allowed) {
      return new Request(edits, dryRun, principal, allowed, movesRows);
    }

    /** The same caller's request for other edits. */
    public Request of(List<Edit> others, boolean isDryRun) {
      return new Request(others, isDryRun, principal, networks, movesRows);
    }
  }

  /**
   * What to do with some rows that were set aside.
   *
   * @param selection only its times, stations and networks count
   * @param source empty for all
   * @param networks those whose rows the caller may see and change
   */
  record Aside(
      Selection selection,
      String source,
      AsideRequest.Action action,
      String principal,
      Predicate<String> networks) {
    /** The limits of a response. */
    public static final int GROUPS_MAX = 10_000;

    public static final int VALUES_MAX = 1_000;

    public Aside within(Predicate<String> allowed) {
      return new Aside(selection, source, action, principal, networks.and(allowed));
    }
  }

  /**
   * What a request changed, or would change.
   *
   * @param commit 0 in a dry run, and if nothing changed
   * @param edits the new edits; in place of a withdrawal, what it undoes
   */
  record Outcome(long commit, List<Edit> edits, int unchanged, List<Notice> notices) {
    public List<String> warnings() {
      return Notice.texts(notices.stream().filter(one -> one.severity() != Severity.NOTE).toList());
    }

    public Outcome with(Stream<Notice> more) {
      return new Outcome(commit, edits, unchanged, Stream.concat(notices.stream(), more).toList());
    }
  }

  /**
   * Which edits to list.
   *
   * @param selection only its times, stations and networks count
   * @param kinds as {@code Change.kind}; empty for all
   * @param withdrawn whether withdrawals and what they undo are listed too
   * @param asOfCommit 0 for the latest
   */
  record Filter(
      Selection selection,
      Set<String> kinds,
      boolean withdrawn,
      long asOfCommit,
      Predicate<String> networks) {
    public Filter selecting(Selection other) {
      return new Filter(other, kinds, withdrawn, asOfCommit, networks);
    }

    public Filter withNetworks(Predicate<String> allowed) {
      return new Filter(selection, kinds, withdrawn, asOfCommit, allowed);
    }
  }

  /**
   * A listed edit.
   *
   * @param withdrawnBy the id of its withdrawal; empty while it is in force
   * @param warning of a rename that joined stations without recording it, if only renames are
   *     listed; otherwise empty
   */
  record Entry(Edit edit, String withdrawnBy, String warning) {}
}
