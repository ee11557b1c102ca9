package org.mesohub.cluster.raft;

import com.google.protobuf.DiscardUnknownFieldsParser;
import com.google.protobuf.InvalidProtocolBufferException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.mesohub.Internal;
import org.mesohub.proto.internal.v1.TermHistory;
import org.mesohub.proto.internal.v1.TermSpan;

/**
 * The identity of a log: which term wrote which indices, and when each term wrote its first batch.
 * Immutable and pure.
 *
 * <p>Raft identifies an entry by term and index. That fails once a node is started from an old disk
 * image or an empty folder, because terms are then used again; the time of a term's first batch
 * distinguishes them. Two histories of committed entries that {@link #conflictsWith conflict} prove
 * that one side has lost acknowledged entries.
 *
 * @param earlier finished terms, oldest first: the first one and the latest ones
 * @param latest the term of the last entry; null for a log without entries
 */
public record LogHistory(List<Span> earlier, @Nullable Span latest) {

  public static final LogHistory EMPTY = new LogHistory(List.of(), null);

  /** Stamp of an entry that is not a batch, and of a term that has no batch yet. */
  public static final long NO_STAMP = 0;

  /** Stamp of a term whose beginning lies in a snapshot of a release without histories. */
  static final long UNKNOWN_STAMP = -1;

  private static final int EARLIER_MAX = 255;

  /**
   * Consecutive entries of one term.
   *
   * @param stampMicros time of the term's first batch, {@link #NO_STAMP} or {@link #UNKNOWN_STAMP}
   */
  public record Span(long term, long firstIndex, long lastIndex, long stampMicros) {
    private boolean conflictsWith(Span other) {
      return term == other.term
          ? stampMicros > 0 && other.stampMicros > 0 && stampMicros != other.stampMicros
          : firstIndex <= other.lastIndex && other.firstIndex <= lastIndex;
    }
  }

  /** The history of a snapshot that records only its own position. */
  @Internal
  public static LogHistory at(long term, long index) {
    return new LogHistory(List.of(), new Span(term, index, index, UNKNOWN_STAMP));
  }

  /** Index of the last entry; -1 without one. */
  public long lastIndex() {
    return latest == null ? -1 : latest.lastIndex;
  }

  /** Term of the last entry; 0 without one. */
  public long lastTerm() {
    return latest == null ? 0 : latest.term;
  }

  /**
   * Returns this history extended by an entry, or unchanged if it already covers the index.
   *
   * @param stampMicros time of the entry's batch, or {@link #NO_STAMP}
   */
  public LogHistory with(long term, long index, long stampMicros) {
    if (index <= lastIndex()) {
      return this;
    }
    if (latest != null && latest.term == term) {
      long stamp = latest.stampMicros == NO_STAMP ? stampMicros : latest.stampMicros;
      return new LogHistory(earlier, new Span(term, latest.firstIndex, index, stamp));
    }
    List<Span> finished = spans();
    if (finished.size() > EARLIER_MAX) {
      finished.remove(1);
    }
    return new LogHistory(List.copyOf(finished), new Span(term, index, index, stampMicros));
  }

  /** Returns the prefix of this history up to and including an index. */
  @Internal
  public LogHistory upTo(long index) {
    List<Span> prefix = new ArrayList<>();
    for (Span span : spans()) {
      if (span.firstIndex <= index) {
        long last = Math.min(index, span.lastIndex);
        prefix.add(new Span(span.term, span.firstIndex, last, span.stampMicros));
      }
    }
    return of(prefix);
  }

  /** Whether neither history is a prefix of the other, as far as both are known. */
  public boolean conflictsWith(LogHistory other) {
    List<Span> others = other.spans();
    return spans().stream().anyMatch(span -> others.stream().anyMatch(span::conflictsWith));
  }

  /** Whether this history has every entry of another. */
  public boolean contains(LogHistory other) {
    return lastIndex() >= other.lastIndex() && !conflictsWith(other);
  }

  private List<Span> spans() {
    List<Span> all = new ArrayList<>(earlier);
    if (latest != null) {
      all.add(latest);
    }
    return all;
  }

  private static LogHistory of(List<Span> spans) {
    int last = spans.size() - 1;
    return last < 0 ? EMPTY : new LogHistory(List.copyOf(spans.subList(0, last)), spans.get(last));
  }

  /** Returns the form in which the history is stored and transmitted. */
  public TermHistory toProto() {
    var proto = TermHistory.newBuilder();
    for (Span span : spans()) {
      proto.addSpans(
          TermSpan.newBuilder()
              .setTerm(span.term)
              .setFirstIndex(span.firstIndex)
              .setLastIndex(span.lastIndex)
              .setStampUs(span.stampMicros));
    }
    return proto.build();
  }

  @Internal
  public static LogHistory fromProto(TermHistory proto) {
    return of(
        proto.getSpansList().stream()
            .map(s -> new Span(s.getTerm(), s.getFirstIndex(), s.getLastIndex(), s.getStampUs()))
            .toList());
  }

  /**
   * Parses an encoded {@link #toProto} or a snapshot; returns {@link #EMPTY} if it has no readable
   * history.
   */
  public static LogHistory parse(byte[] bytes) {
    try {
      return fromProto(DiscardUnknownFieldsParser.wrap(TermHistory.parser()).parseFrom(bytes));
    } catch (InvalidProtocolBufferException e) {
      return EMPTY;
    }
  }
}
