package org.mesohub.storage.catalog;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.BitSet;
import org.mesohub.observation.Bisection;

/**
 * Some tokens in arrays, ascending by key; beside its answer each takes {@value #TOKEN_BYTES}
 * bytes. Immutable.
 *
 * <p>A token that has left the window stays without its content and answer, and only the highest of
 * its client, so that older ones are known to be old.
 */
final class TokenRun {
  /** Eight longs and ints of each token in the arrays below. */
  static final int TOKEN_BYTES = 56;

  private final int size;
  private final long[] high;
  private final long[] low;
  private final long[] sequence;
  private final long[] contentHigh;
  private final long[] contentLow;
  private final long[] time;
  private final int[] answerEnd;
  private final int[] byAge;
  private byte[] answers = {};
  private int marks;

  /**
   * A token.
   *
   * @param content first bytes of the hash of the client's bytes; empty when it has left the window
   * @param answer what it was answered, serialized; empty when it has left the window
   */
  @SuppressWarnings("ArrayRecordComponent")
  record Item(TokenKey key, byte[] content, long timeMicros, byte[] answer) {}

  private TokenRun(int size) {
    this.size = size;
    this.high = new long[size];
    this.low = new long[size];
    this.sequence = new long[size];
    this.contentHigh = new long[size];
    this.contentLow = new long[size];
    this.time = new long[size];
    this.answerEnd = new int[size];
    this.byAge = new int[size];
  }

  /** The first tokens of another run, with other times. */
  private TokenRun(TokenRun same, int size, long[] time, int[] byAge) {
    this.size = size;
    this.high = same.high;
    this.low = same.low;
    this.sequence = same.sequence;
    this.contentHigh = same.contentHigh;
    this.contentLow = same.contentLow;
    this.time = time;
    this.answerEnd = same.answerEnd;
    this.byAge = byAge;
    this.answers = same.answers;
    this.marks = same.marks;
  }

  static TokenRun of(Item item) {
    var run = new TokenRun(1);
    run.set(0, item);
    run.marks = item.answer.length == 0 ? 1 : 0;
    return run;
  }

  int size() {
    return size;
  }

  long bytes() {
    return (long) time.length * TOKEN_BYTES + answers.length;
  }

  /** How many have left the window and lost their content already. */
  int marks() {
    return marks;
  }

  TokenKey key(int at) {
    return new TokenKey(high[at], low[at], sequence[at]);
  }

  long timeMicros(int at) {
    return time[at];
  }

  byte[] answer(int at) {
    return Arrays.copyOfRange(answers, at == 0 ? 0 : answerEnd[at - 1], answerEnd[at]);
  }

  boolean hasContent(int at, byte[] content) {
    ByteBuffer hash = ByteBuffer.wrap(content);
    return contentHigh[at] == hash.getLong() && contentLow[at] == hash.getLong();
  }

  Item item(int at) {
    byte[] answer = answer(at);
    byte[] content =
        answer.length == 0
            ? new byte[0]
            : ByteBuffer.allocate(TokenKey.HASH_BYTES)
                .putLong(contentHigh[at])
                .putLong(contentLow[at])
                .array();
    return new Item(key(at), content, time[at], answer);
  }

  private static int compare(TokenRun a, int i, TokenRun b, int j) {
    int byHigh = Long.compare(a.high[i], b.high[j]);
    int byLow = byHigh != 0 ? byHigh : Long.compare(a.low[i], b.low[j]);
    return byLow != 0 ? byLow : Long.compare(a.sequence[i], b.sequence[j]);
  }

  /** Position of a key, or that of the next one, as -position - 1. */
  int find(TokenKey key) {
    int from = 0;
    int to = size;
    while (from < to) {
      int middle = (from + to) >>> 1;
      int order = key(middle).compareTo(key);
      if (order == 0) {
        return middle;
      }
      if (order < 0) {
        from = middle + 1;
      } else {
        to = middle;
      }
    }
    return -from - 1;
  }

  /** Tokens with a time up to one. */
  int upTo(long micros) {
    return Bisection.first(0, size, i -> time[byAge[i]] > micros);
  }

  /**
   * Two runs as one.
   *
   * @param cut tokens up to this time have left the window
   * @param forgotten tokens up to this time are forgotten
   */
  static TokenRun merge(TokenRun a, TokenRun b, long cut, long forgotten) {
    var merged = new Filler(a, b, cut, forgotten);
    int i = 0;
    int j = 0;
    while (i < a.size || j < b.size) {
      boolean first = j == b.size || (i < a.size && compare(a, i, b, j) <= 0);
      merged.add(first ? a : b, first ? i++ : j++);
    }
    return merged.run();
  }

  static TokenRun none() {
    return new TokenRun(0);
  }

  /** Without what has left the window, its marks apart, or is forgotten. */
  TokenRun without(long cut, long forgotten) {
    return merge(this, none(), cut, forgotten);
  }

  /**
   * The same tokens, of which so many at most are later than a time. Those with fewest newer ones
   * of their client stay, and of these the newest; the others are as if they were of that time.
   *
   * @param cut tokens up to this time have left the window
   */
  TokenRun keep(int tokens, long cut) {
    int left = upTo(cut);
    int[] aged = byAgeAndKey(left);
    int[] newer = newerOfClient(aged, left);
    var withSoMany = new int[size - left];
    for (int i = left; i < size; i++) {
      withSoMany[newer[aged[i]]]++;
    }
    int level = 0;
    int room = tokens;
    while (level < withSoMany.length && withSoMany[level] <= room) {
      room -= withSoMany[level++];
    }
    long[] times = time.clone();
    for (int i = size - 1; i >= left; i--) {
      int at = aged[i];
      if (newer[at] > level || (newer[at] == level && room-- <= 0)) {
        times[at] = cut;
      }
    }
    int[] order = aged.clone();
    int next = left;
    for (boolean stays : new boolean[] {false, true}) {
      for (int i = left; i < size; i++) {
        if (times[aged[i]] > cut == stays) {
          order[next++] = aged[i];
        }
      }
    }
    return new TokenRun(this, size, times, order);
  }

  /** Positions by time, those of one time by key, whatever was merged before. */
  private int[] byAgeAndKey(int from) {
    int[] aged = byAge.clone();
    int first = from;
    for (int i = from + 1; i <= size; i++) {
      if (i == size || time[aged[i]] != time[aged[first]]) {
        Arrays.sort(aged, first, i);
        first = i;
      }
    }
    return aged;
  }

  /** For each token from one on, by age, how many newer ones its client has. */
  private int[] newerOfClient(int[] aged, int from) {
    var first = new int[size]; // position of the first token of the same client
    for (int at = 1; at < size; at++) {
      first[at] = high[at] == high[at - 1] && low[at] == low[at - 1] ? first[at - 1] : at;
    }
    var seen = new int[size];
    var newer = new int[size];
    for (int i = size - 1; i >= from; i--) {
      newer[aged[i]] = seen[first[aged[i]]]++;
    }
    return newer;
  }

  private void set(int at, Item item) {
    high[at] = item.key.high();
    low[at] = item.key.low();
    sequence[at] = item.key.sequence();
    time[at] = item.timeMicros;
    if (item.content.length > 0) {
      ByteBuffer hash = ByteBuffer.wrap(item.content);
      contentHigh[at] = hash.getLong();
      contentLow[at] = hash.getLong();
    }
    answer(at, item.answer, 0, item.answer.length);
  }

  /** Takes a token from another run, with its content and answer or without. */
  private void copy(int at, TokenRun from, int position, boolean whole) {
    high[at] = from.high[position];
    low[at] = from.low[position];
    sequence[at] = from.sequence[position];
    time[at] = from.time[position];
    contentHigh[at] = whole ? from.contentHigh[position] : 0;
    contentLow[at] = whole ? from.contentLow[position] : 0;
    int begin = position == 0 ? 0 : from.answerEnd[position - 1];
    answer(at, from.answers, begin, whole ? from.answerEnd[position] - begin : 0);
  }

  /** Length of the answers to the first so many tokens. */
  private int answerBytes(int tokens) {
    return tokens == 0 ? 0 : answerEnd[tokens - 1];
  }

  private void answer(int at, byte[] bytes, int offset, int length) {
    int begin = at == 0 ? 0 : answerEnd[at - 1];
    answerEnd[at] = begin + length;
    if (answers.length < answerEnd[at]) {
      answers = Arrays.copyOf(answers, Math.max(answerEnd[at], answers.length * 2));
    }
    System.arraycopy(bytes, offset, answers, begin, length);
  }

  /** Fills a run in ascending order. */
  private static final class Filler {
    private final TokenRun a;
    private final TokenRun b;
    private final TokenRun wide;

    /** Where each came from: a position in a, or in b as -position - 1. */
    private final int[] source;

    private final long cut;
    private final long forgotten;
    private int filled;

    Filler(TokenRun a, TokenRun b, long cut, long forgotten) {
      this.a = a;
      this.b = b;
      this.wide = new TokenRun(a.size + b.size);
      wide.answers = new byte[a.answerBytes(a.size) + b.answerBytes(b.size)];
      this.source = new int[a.size + b.size];
      this.cut = cut;
      this.forgotten = forgotten;
    }

    void add(TokenRun from, int at) {
      if (from.time[at] <= forgotten) {
        return;
      }
      boolean left = from.time[at] <= cut;
      // A higher sequence that left later says all that the one before it says.
      while (left && filled > 0 && isCovered(from, at)) {
        filled--;
      }
      source[filled] = from == a ? at : -at - 1;
      wide.copy(filled++, from, at, !left);
    }

    private boolean isCovered(TokenRun from, int at) {
      int last = filled - 1;
      return wide.high[last] == from.high[at]
          && wide.low[last] == from.low[at]
          && wide.time[last] <= cut
          && wide.time[last] <= from.time[at];
    }

    TokenRun run() {
      int bytes = wide.answerBytes(filled);
      // A second copy of a long run takes a hundred megabytes: not for a few tokens that went.
      boolean dense = filled >= wide.size / 4 * 3 && bytes >= wide.answers.length / 4 * 3;
      TokenRun run = dense ? new TokenRun(wide, filled, wide.time, wide.byAge) : shorter(bytes);
      for (int at = 0; at < filled; at++) {
        run.marks += run.answerEnd[at] == (at == 0 ? 0 : run.answerEnd[at - 1]) ? 1 : 0;
      }
      age(run);
      return run;
    }

    private TokenRun shorter(int bytes) {
      var run = new TokenRun(filled);
      run.answers = new byte[bytes];
      for (int at = 0; at < filled; at++) {
        run.copy(at, wide, at, true);
      }
      return run;
    }

    /** Both are in order of age: so is what is left of them, taken in turns. */
    private void age(TokenRun run) {
      int[] placeOfA = places(a.size, false);
      int[] placeOfB = places(b.size, true);
      int i = 0;
      int j = 0;
      int aged = 0;
      while (i < a.size || j < b.size) {
        boolean first = j == b.size || (i < a.size && a.time[a.byAge[i]] <= b.time[b.byAge[j]]);
        int place = first ? placeOfA[a.byAge[i++]] : placeOfB[b.byAge[j++]];
        if (place >= 0) {
          run.byAge[aged++] = place;
        }
      }
    }

    private int[] places(int size, boolean second) {
      var places = new int[size];
      Arrays.fill(places, -1);
      for (int at = 0; at < filled; at++) {
        if (source[at] < 0 == second) {
          places[second ? -source[at] - 1 : source[at]] = at;
        }
      }
      return places;
    }
  }

  /** Positions by time, then key, without marks that another one makes needless. */
  int[] oldestFirst(long cut) {
    var told = new BitSet(size);
    long markedUpTo = Long.MIN_VALUE;
    for (int at = size - 1; at >= 0; at--) {
      boolean sameClient = at + 1 < size && high[at] == high[at + 1] && low[at] == low[at + 1];
      markedUpTo = sameClient ? markedUpTo : Long.MIN_VALUE;
      told.set(at, time[at] > cut || time[at] > markedUpTo);
      if (time[at] <= cut) {
        markedUpTo = Math.max(markedUpTo, time[at]);
      }
    }
    return Arrays.stream(byAgeAndKey(0), 0, size).filter(told::get).toArray();
  }
}
