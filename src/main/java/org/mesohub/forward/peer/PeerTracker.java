package org.mesohub.forward.peer;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.FederationApi.Copied;
import org.mesohub.api.FederationApi.Counts;
import org.mesohub.api.FederationApi.Overflowing;
import org.mesohub.api.FederationApi.Passed;
import org.mesohub.api.FederationApi.PeerState;
import org.mesohub.api.FederationApi.Reachable;
import org.mesohub.api.FederationApi.Seen;
import org.mesohub.api.FederationApi.Told;
import org.mesohub.catalog.DayEntry;
import org.mesohub.forward.FederationSettings;
import org.mesohub.forward.FederationSettings.Dial;
import org.mesohub.observation.Day;
import org.mesohub.routing.About;
import org.mesohub.routing.Breaker;
import org.mesohub.routing.Choice;
import org.mesohub.routing.DaysPart;
import org.mesohub.routing.Digest;
import org.mesohub.routing.Hedging;
import org.mesohub.routing.PeerView;
import org.mesohub.routing.PeerView.Behind;
import org.mesohub.routing.Silence;

/** Tracks the state and request statistics of a peer cluster. Thread-safe. */
public final class PeerTracker {
  /** Queries that are with one peer at once. */
  static final int QUERIES_MAX = 64;

  /** The same with one whose days are put in order in memory. */
  private static final int FOREIGN_QUERIES_MAX = 4;

  /** Objects, and lists of them, that come from one peer at once: readers may take their time. */
  static final int STREAMS_MAX = 16;

  /** Failures in a row after which it is not asked for a while; the first pause, the longest. */
  private static final int FAILURES_MAX = 3;

  /** A peer that has answered nothing for so long, whatever it was asked, hangs. */
  private static final long HUNG_NANOS = 2_000_000_000L;

  private static final long PAUSE_MIN_NANOS = 1_000_000_000L;
  private static final long PAUSE_MAX_NANOS = 30_000_000_000L;

  /** The first protocol whose clusters check values as this one does. */
  private static final int CHECKS_PROTOCOL = 3;

  /** The first protocol whose clusters know the records and rules of stations. */
  private static final int EDITS_PROTOCOL = 4;

  private final FederationSettings.Peer peer;
  private final IntSupplier links;
  private final Breaker breaker = new Breaker(FAILURES_MAX, PAUSE_MIN_NANOS, PAUSE_MAX_NANOS);
  private final AtomicInteger running = new AtomicInteger();
  private final AtomicInteger streams = new AtomicInteger();
  private final AtomicLong asked = new AtomicLong();
  private final AtomicLong avoided = new AtomicLong();
  private final AtomicLong inVain = new AtomicLong();
  private final AtomicLong failed = new AtomicLong();
  private final AtomicLong rows = new AtomicLong();
  private final PeerIdentityLog sightings = new PeerIdentityLog();
  private volatile @Nullable About about;
  private volatile @Nullable Digest beyond;
  private final AtomicLong repeated = new AtomicLong();
  private final AtomicLong hedged = new AtomicLong();
  private final AtomicLong connects = new AtomicLong();
  private final Hedging hedging = new Hedging();
  private volatile Supplier<List<DaysPart>> pushGaps = List::of;
  private volatile Supplier<@Nullable Copied> pullMirror = () -> null;
  private volatile @Nullable Copied copied;
  private volatile PeerView view;
  private volatile String endpoint = "";
  private volatile String trouble = "not connected yet";
  private final WarningThrottle troubles = new WarningThrottle();
  private volatile long heardNanos;
  private volatile boolean heard;
  private volatile int protocol;

  private final Silence silence = new Silence();

  private volatile Supplier<@Nullable Passed> push = () -> null;
  private volatile Supplier<String> taker = () -> "";
  private volatile Supplier<@Nullable Passed> pull = () -> null;
  private volatile @Nullable OverflowTarget overflow;
  private volatile Supplier<@Nullable Overflowing> overflowed = () -> null;

  /**
   * @param links connections held open because one of the two cannot be called
   */
  public PeerTracker(FederationSettings.Peer peer, IntSupplier links) {
    this.peer = peer;
    this.links = links;
    this.view = new PeerView(peer.cluster(), null, 0, 0);
  }

  /** What others may be told of its holdings; null: nothing is known. */
  public @Nullable Digest beyond() {
    Digest less = beyond;
    return less == null ? view.digest() : less;
  }

  /** Who was met under this name. */
  public PeerIdentityLog sightings() {
    return sightings;
  }

  /** Records the protocol version that its digest stream has negotiated. */
  public void negotiated(int version) {
    protocol = version;
  }

  /**
   * Whether it may apply the quality checks and the dictionary of an older release. The rows of a
   * 2018 cluster are checked here.
   */
  public boolean hasOlderRules() {
    return peer.dial() != Dial.CONTRACT && protocol < CHECKS_PROTOCOL;
  }

  /** Whether its release is known to have no records and rules of stations. */
  public boolean lacksEdits() {
    int version = protocol;
    return peer.dial() == Dial.CONTRACT || (version > 0 && version < EDITS_PROTOCOL);
  }

  /** Whether it may forward queries to other clusters without saying what their rules are to do. */
  public boolean mayBeOlderHub() {
    PeerView now = view;
    return peer.dial() != Dial.CONTRACT
        && protocol < EDITS_PROTOCOL
        && (now.digest() == null || !now.behind().isEmpty());
  }

  /** What the peer says of itself; null: nothing yet. */
  public @Nullable About about() {
    return about;
  }

  /** The peer has said something of itself, at the endpoint that is called. */
  public void said(About news, String at, long nowNanos) {
    about = news;
    sightings.met(news, at, nowNanos);
  }

  /**
   * Rows are passed on to it: tells how far it has them.
   *
   * @param identity of the cluster that this is true of
   */
  public void pushed(
      Supplier<@Nullable Passed> state, Supplier<String> identity, Supplier<List<DaysPart>> gaps) {
    pushGaps = gaps;
    push = state;
    taker = identity;
  }

  /** Rows are fetched from it: tells how far that is. */
  public void pulled(Supplier<@Nullable Passed> state, Supplier<@Nullable Copied> mirror) {
    pullMirror = mirror;
    pull = state;
  }

  /**
   * Puts may go to it for which there is no room here.
   *
   * @param state tells of those and of earlier ones; null: there were none
   */
  public void overflows(@Nullable OverflowTarget way, Supplier<@Nullable Overflowing> state) {
    overflow = way;
    overflowed = state;
  }

  /** Takes puts to it for which there is no room here; null: none go there. */
  public @Nullable OverflowTarget overflow() {
    return overflow;
  }

  public FederationSettings.Peer peer() {
    return peer;
  }

  public String cluster() {
    return peer.cluster();
  }

  public PeerView view() {
    return view;
  }

  public Breaker breaker() {
    return breaker;
  }

  /**
   * The peer has told what it holds.
   *
   * @param confirmedNanos when it has found that to be so
   */
  public synchronized void told(Told told, long confirmedNanos, long nowNanos) {
    beyond = told.beyond();

    copied = told.copied();
    var behind = new ArrayList<Behind>();
    var abouts = new HashMap<String, About>();
    for (Reachable other : told.reachable()) {
      About said = other.about();
      if (said != null) {
        abouts.put(other.cluster(), said);
      }
      behind.add(
          new Behind(
              other.hops(),
              new PeerView(
                  other.cluster(),
                  other.ageMillis() < 0 ? null : other.digest(),
                  other.version(),
                  confirmedNanos - 1_000_000 * other.ageMillis())));
    }
    view =
        new PeerView(
            peer.cluster(), told.digest(), told.version(), confirmedNanos, List.copyOf(behind));
    sightings.behind(told.reachable().stream().map(Reachable::cluster).toList(), abouts);
    well(nowNanos);
  }

  private synchronized void well(long nowNanos) {
    heardNanos = nowNanos;
    heard = true;
    trouble = "";
  }

  /**
   * Whether its digest stream is open. If not, the peer may have restarted with other policies,
   * which changes what it shares without changing its version.
   */
  public boolean isStreaming() {
    return trouble.isEmpty();
  }

  /** The push or pull by which this cluster has the peer's rows up to a version; null: neither. */
  public @Nullable Copied mirrored(long version) {
    if (!isStreaming()) {
      return null;
    }
    Copied pushed = copied;
    if (pushed != null && pushed.commit() >= version) {
      return pushed;
    }
    Copied pulled = pullMirror.get();
    return pulled != null && pulled.commit() >= version ? pulled : null;
  }

  /** Its digest could not be confirmed: its "no" does not count until the next one arrives. */
  public synchronized void distrustDigest() {
    PeerView known = view;
    long expired = System.nanoTime() - PeerView.CONFIRMED_NANOS - 1;
    view =
        new PeerView(
            known.peer(),
            known.digest(),
            known.version(),
            Math.min(expired, known.confirmedNanos()),
            known.behind());
  }

  /** Whether it lacks rows of a day that are passed on to it. */
  public boolean owes(Day day, DayEntry rows) {
    Copied there = copiedThere();
    return there != null
        && rows.version() > there.commit()
        && there.choice().has(day.epochDay(), rows.networks());
  }

  /** What it has copies of, as far as it is known here; null: nothing is passed on to it. */
  public @Nullable Copied copiedThere() {
    Choice choice = peer.push();
    Passed reached = choice == null ? null : push.get();
    return choice == null || reached == null
        ? null
        : new Copied(reached.commit(), choice, taker.get(), pushGaps.get());
  }

  /** It says what it holds, at an endpoint; true when this is news. */
  public synchronized boolean connected(String at) {
    if (endpoint.isEmpty()) {
      connects.incrementAndGet();
    }
    endpoint = at;
    return troubles.over();
  }

  /** It answers, at an endpoint, though it cannot say what it holds. */
  public void alive(String at, long nowNanos) {
    connected(at);
    well(nowNanos);
  }

  /** How often its digest stream has begun, as it does after every change of its policies. */
  public long connects() {
    return connects.get();
  }

  /** What is wrong; empty when nothing is. */
  public String trouble() {
    return trouble;
  }

  /** True when this is news: each of several endpoints may have a trouble of its own. */
  public synchronized boolean troubled(String failure) {
    String text =
        peer.dial() == Dial.IN && links.getAsInt() == 0
            ? "it has no open reverse tunnel: it is expected to dial in"
            : failure;
    endpoint = "";
    trouble = text;

    return troubles.began(text, System.nanoTime());
  }

  /** Whether one more query may go to the peer; if so, {@link #ended} follows. */
  public boolean tryEnter() {
    int most = peer.dial() == Dial.CONTRACT ? FOREIGN_QUERIES_MAX : QUERIES_MAX;
    if (running.incrementAndGet() > most) {
      running.decrementAndGet();
      return false;
    }
    return true;
  }

  /** Somebody waits for something to come of a query; {@link #waited} follows. */
  public void waits() {
    silence.waits(System.nanoTime());
  }

  public void waited() {
    silence.waited();
  }

  /** Something has come of a query. */
  public void answered() {
    silence.broken(System.nanoTime());
  }

  /**
   * Somebody waited in vain, or has to: where that is so of all, nobody is to wait any more.
   * Clusters of other make are slow, and blamed for what uses up their patience only.
   */
  public void waitedFor() {
    long now = System.nanoTime();
    if (peer.dial() != Dial.CONTRACT && silence.nanos(now) >= HUNG_NANOS) {
      breaker.trip(now);
    }
  }

  /** Whether one more object may come from the peer; if so, {@link #streamed} follows. */
  public boolean tryStream() {
    if (streams.incrementAndGet() > STREAMS_MAX) {
      streams.decrementAndGet();
      return false;
    }
    return true;
  }

  public void streamed() {
    streams.decrementAndGet();
  }

  /** Whether the peer has nothing to answer. */
  public boolean isIdle() {
    return running.get() == 0 && streams.get() == 0;
  }

  public void asked() {
    asked.incrementAndGet();
  }

  /** Ends a call that is not counted as a query, in place of {@link #ended}. */
  public void withdrawn() {
    running.decrementAndGet();
  }

  public void ended(long rowsTaken, boolean whole) {
    running.decrementAndGet();
    rows.addAndGet(rowsTaken);
    if (!whole) {
      failed.incrementAndGet();
    } else if (rowsTaken == 0) {
      inVain.incrementAndGet();
    }
  }

  /** How long it takes to begin an answer, and whether it may be asked twice. */
  public Hedging hedging() {
    return hedging;
  }

  public void repeated() {
    repeated.incrementAndGet();
  }

  public void hedged() {
    hedged.incrementAndGet();
  }

  public void avoided() {
    avoided.incrementAndGet();
  }

  public PeerState state(long nowNanos) {
    PeerView now = view;
    return new PeerState(
        peer.cluster(),
        peer.endpoints().stream().map(Object::toString).toList(),
        endpoint,
        now.isCurrent(nowNanos),
        trouble,
        heard ? (nowNanos - heardNanos) / 1_000_000 : -1,
        now.digest(),
        peer.dial().word(),
        links.getAsInt(),
        peer.added(),
        new Counts(
            asked.get(),
            avoided.get(),
            inVain.get(),
            failed.get(),
            rows.get(),
            repeated.get(),
            hedged.get()),
        seen(now, nowNanos),
        push.get(),
        pull.get(),
        overflowed.get());
  }

  private Seen seen(PeerView now, long nowNanos) {
    return new Seen(
        breaker.isOpen(),
        now.digest() == null ? -1 : (nowNanos - now.confirmedNanos()) / 1_000_000,
        sightings.clockAheadMicros() / 1_000,
        now.behind().stream()
            .map(
                other ->
                    new Reachable(
                        other.view().peer(),
                        other.hops(),
                        other.view().version(),
                        other.view().digest() == null
                            ? -1
                            : (nowNanos - other.view().confirmedNanos()) / 1_000_000,
                        other.view().digest(),
                        null))
            .toList());
  }
}
