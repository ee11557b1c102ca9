package org.mesohub.storage.catalog;

import com.google.protobuf.InvalidProtocolBufferException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.mesohub.proto.internal.v1.Token;
import org.mesohub.proto.internal.v1.TokenRecord;
import org.mesohub.storage.segment.ChunkId;

/**
 * The put tokens of the last day, or the last million of them, so that a repeated put gets its
 * first answer again. Immutable.
 *
 * <p>A token that has left the window leaves a mark for its client; a sequence at or below it that
 * is not in the window is expired and does not run as new, for as long as marks are kept.
 *
 * <p>Tokens are in few sorted runs, each at least twice as long as the next, so that one more costs
 * little and a million take about a hundred megabytes. How they are spread over runs never shows in
 * an answer: replicas that restored a snapshot have them spread otherwise.
 */
public final class TokenWindow {
  /** How long a token is remembered, by leader-stamped time, microseconds. */
  public static final long KEPT_MICROS = 24L * 3600 * 1_000_000;

  /**
   * How long a client's mark is kept after its token at most, microseconds: marks must expire too,
   * because each run of the command line without a client name is a new client. If there are many,
   * the leader drops the oldest earlier, but none within a day of its put: see {@link
   * #marksToForget}.
   */
  public static final long MARKS_KEPT_MICROS = 30 * KEPT_MICROS;

  /**
   * Most tokens remembered; a put with a token beyond that is refused until some have left. Before
   * it comes to that the leader has the oldest forgotten: see {@link #crowd}.
   */
  public static final int TOKENS_MAX = 1_000_000;

  static final TokenWindow EMPTY = empty(TOKENS_MAX);

  /** What the window says of a token. */
  public sealed interface Verdict {
    /** Never seen. */
    record New() implements Verdict {}

    /** Done before with the same content. */
    record Replay(TokenRecord record) implements Verdict {}

    /** Done before with other content. */
    record OtherContent() implements Verdict {}

    /** Too old to tell. */
    record Expired() implements Verdict {}

    /** The window is full. */
    record Full() implements Verdict {}
  }

  private final List<TokenRun> runs;

  /** Tokens up to this time have left. */
  private final long cut;

  private final int tokensMax;

  private TokenWindow(List<TokenRun> runs, long cut, int tokensMax) {
    this.runs = runs;
    this.cut = cut;
    this.tokensMax = tokensMax;
  }

  static TokenWindow empty(int tokensMax) {
    return new TokenWindow(List.of(), Long.MIN_VALUE, tokensMax);
  }

  /** What is known of a token with some content. */
  public Verdict check(String client, long sequence, ChunkId content) {
    TokenKey key = TokenKey.of(client, sequence);
    boolean expired = false;
    for (TokenRun run : runs) {
      int at = run.find(key);
      if (at >= 0 && run.timeMicros(at) > cut) {
        return run.hasContent(at, content.hash())
            ? new Verdict.Replay(record(run.answer(at)))
            : new Verdict.OtherContent();
      }
      expired |= isMarked(run, at < 0 ? -at - 1 : at, key);
    }
    if (expired) {
      return new Verdict.Expired();
    }
    return size() >= tokensMax ? new Verdict.Full() : new Verdict.New();
  }

  /** Whether a token has its answer here, whatever the content. */
  public boolean has(String client, long sequence) {
    TokenKey key = TokenKey.of(client, sequence);
    for (TokenRun run : runs) {
      int at = run.find(key);
      if (at >= 0 && run.timeMicros(at) > cut) {
        return true;
      }
    }
    return false;
  }

  /**
   * Whether a token has its answer or its mark here.
   *
   * @param orHigher whether the mark of a higher sequence counts
   */
  public boolean isUsed(String client, long sequence, boolean orHigher) {
    TokenKey key = TokenKey.of(client, sequence);
    for (TokenRun run : runs) {
      int at = run.find(key);
      if ((at >= 0 && run.timeMicros(at) > forgotten())
          || (orHigher && isMarked(run, at < 0 ? -at - 1 : at, key))) {
        return true;
      }
    }
    return false;
  }

  /** Whether a token of the client that has left has this sequence or a higher one. */
  private boolean isMarked(TokenRun run, int from, TokenKey key) {
    for (int at = from; at < run.size() && run.key(at).isSameClient(key); at++) {
      if (run.timeMicros(at) <= cut && run.timeMicros(at) > forgotten()) {
        return true;
      }
    }
    return false;
  }

  private long forgotten() {
    return cut < Long.MIN_VALUE + MARKS_KEPT_MICROS ? Long.MIN_VALUE : cut - MARKS_KEPT_MICROS;
  }

  /** Number of tokens remembered. */
  public int size() {
    return runs.stream().mapToInt(TokenRun::size).sum() - upTo(cut);
  }

  /** Number of tokens and marks up to a time. */
  private int upTo(long micros) {
    return runs.stream().mapToInt(run -> run.upTo(micros)).sum();
  }

  /**
   * How many tokens are to stay, for {@link #keep}, now that there is hardly room for more: so few
   * that it takes minutes until it is so again. Empty while there is room; and when as many clients
   * have come and gone as there is room for tokens, as each leaves a mark.
   *
   * @param room tokens that may be remembered
   */
  public OptionalInt crowd(int room) {
    boolean crowded = size() > room - room / 16;
    return crowded && marks() < room ? OptionalInt.of(room - room / 4) : OptionalInt.empty();
  }

  /** Number of marks, about: some clients may have several. */
  private int marks() {
    return runs.stream().mapToInt(TokenRun::marks).sum();
  }

  /**
   * Up to which time marks are to go, for {@link #forget}, now that there are as many as there is
   * room for. Empty while there is room, and while few are old enough to go.
   *
   * @param room marks that may be kept
   */
  public OptionalLong marksToForget(int room) {
    int surplus = marks() - (room - room / 4);
    if (surplus < room / 4 || upTo(cut - KEPT_MICROS) < room / 16) {
      return OptionalLong.empty();
    }
    long from = forgotten();
    long to = cut - KEPT_MICROS;
    while (from + 1 < to) {
      long middle = (from + to) >> 1;
      if (upTo(middle) < surplus) {
        from = middle;
      } else {
        to = middle;
      }
    }
    return OptionalLong.of(to);
  }

  /** Heap taken, about. */
  long bytes() {
    return runs.stream().mapToLong(TokenRun::bytes).sum();
  }

  TokenWindow plus(TokenRecord record) {
    Token token = record.getToken();
    byte[] content = token.getContent().toByteArray();
    byte[] answer =
        record.toBuilder().clearToken().clearTimeUs().clearClientHash().build().toByteArray();
    return plus(
        new TokenRun.Item(
            record.getClientHash().isEmpty()
                ? TokenKey.of(token.getClient(), token.getSequence())
                : TokenKey.of(record.getClientHash().toByteArray(), token.getSequence()),
            content.length == 0 ? content : Arrays.copyOf(content, TokenKey.HASH_BYTES),
            record.getTimeUs(),
            answer));
  }

  private TokenWindow plus(TokenRun.Item item) {
    List<TokenRun> next = new ArrayList<>(runs);
    next.add(TokenRun.of(item));
    while (next.size() > 1 && longer(next, 2) < 2 * longer(next, 1)) {
      TokenRun last = next.removeLast();
      TokenRun before = next.removeLast();
      next.add(TokenRun.merge(before, last, cut, forgotten()));
    }
    return new TokenWindow(List.copyOf(next), cut, tokensMax);
  }

  /** With the tokens and marks of another window, except those that this one has too. */
  TokenWindow plusAbsent(TokenWindow other) {
    TokenWindow both = this;
    TokenRun added = other.all();
    for (int at = 0; at < added.size(); at++) {
      TokenRun.Item item = added.item(at);
      if (runs.stream().allMatch(run -> run.find(item.key()) < 0)) {
        both = both.plus(item);
      }
    }
    return both;
  }

  private static long longer(List<TokenRun> runs, int fromEnd) {
    return runs.get(runs.size() - fromEnd).size();
  }

  /** Without the tokens that have left the window at a time. */
  TokenWindow expire(long nowMicros) {
    long newCut = Math.max(cut, nowMicros - KEPT_MICROS);
    var expired = new TokenWindow(runs, newCut, tokensMax);
    List<TokenRun> next = new ArrayList<>();
    boolean shrunk = false;
    for (TokenRun run : runs) {
      // Rewritten only when much has left since, or each commit would rewrite a long run.
      boolean much =
          run.upTo(newCut) - run.marks() > run.size() / 2
              || run.upTo(expired.forgotten()) > run.size() / 2;
      TokenRun kept = much ? run.without(newCut, expired.forgotten()) : run;
      shrunk |= much;
      if (kept.size() > 0) {
        next.add(kept);
      }
    }
    return shrunk ? new TokenWindow(List.copyOf(next), newCut, tokensMax) : expired;
  }

  /**
   * With so many tokens at most: the oldest of those clients that have most leave as if their time
   * were over. The same for windows that say the same.
   */
  TokenWindow keep(int tokens, long nowMicros) {
    TokenWindow now = expire(nowMicros);
    return new TokenWindow(List.of(now.all().keep(tokens, now.cut)), now.cut, tokensMax);
  }

  /**
   * Without the marks up to a time. Those stay that are younger than a day: one that {@link #keep}
   * has made may be of a token that was put a day after the time it has.
   */
  TokenWindow forget(long upToMicros, long nowMicros) {
    TokenWindow now = expire(nowMicros);
    long old = Math.min(upToMicros, now.cut - KEPT_MICROS);
    return new TokenWindow(List.of(now.all(Math.max(old, now.forgotten()))), now.cut, tokensMax);
  }

  /**
   * All runs as one, beginning with the shortest.
   *
   * @param forgotten marks up to this time are left out
   */
  private TokenRun all(long forgotten) {
    TokenRun all = TokenRun.none();
    for (int i = runs.size() - 1; i >= 0; i--) {
      all = TokenRun.merge(runs.get(i), all, cut, forgotten);
    }
    return all;
  }

  TokenWindow withExpired(String client, long upTo, long nowMicros) {
    return plus(
        new TokenRun.Item(
            TokenKey.of(client, upTo), new byte[0], nowMicros - KEPT_MICROS, new byte[0]));
  }

  /** All tokens, and the marks that are kept. */
  TokenRun all() {
    return all(forgotten());
  }

  /** Tokens up to this time have left. */
  long cut() {
    return cut;
  }

  private static TokenRecord record(byte[] answer) {
    try {
      return TokenRecord.parseFrom(answer);
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalStateException("a token's response in memory is damaged", e);
    }
  }
}
