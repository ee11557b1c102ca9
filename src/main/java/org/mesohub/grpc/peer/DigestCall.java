package org.mesohub.grpc.peer;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.AnnouncedNetwork;
import org.mesohub.api.FederationApi;
import org.mesohub.api.FederationApi.Copied;
import org.mesohub.api.FederationApi.Reachable;
import org.mesohub.api.FederationApi.Told;
import org.mesohub.api.routing.About;
import org.mesohub.api.routing.Digest;
import org.mesohub.grpc.AnnouncementCodec;
import org.mesohub.grpc.FederationCodec;
import org.mesohub.grpc.call.Call;
import org.mesohub.grpc.call.Inbound;
import org.mesohub.grpc.wire.DigestBacklog;
import org.mesohub.grpc.wire.DigestBacklog.Subject;
import org.mesohub.proto.v1.DigestPiece;
import org.mesohub.proto.v1.DigestUpdate;
import org.mesohub.proto.v1.DigestsRequest;
import org.mesohub.proto.v1.KnownDigest;

/**
 * Serves a digest subscription: streams what this cluster holds and which clusters it reaches, at
 * the subscriber's pace. Changes made while a message is in flight go into the next one. Confined
 * to the call's context.
 */
final class DigestCall {
  /** Most digest fragments that are sent while a heartbeat is due. */
  private static final int PIECES_MAX = 4;

  /** Interval at which all digests are verified by checksum. */
  private static final long RESYNC_NANOS = 60_000_000_000L;

  private final Call call;
  private final PeerScope scope;
  private final FederationApi federation;
  private final String subscriber;
  private final int protocol;
  private final DigestBacklog backlog;
  private final Map<String, About> sentIdentities = new HashMap<>();
  private @Nullable List<AnnouncedNetwork> sentNetworks;
  private @Nullable Told latest;
  private long latestNanos;
  private long lastResyncNanos = System.nanoTime();

  /**
   * Whether the state has changed since the last heartbeat, or that heartbeat reported an unsent
   * digest.
   */
  private boolean heartbeatDue;

  private int pieces;
  private boolean full;

  private DigestCall(
      Call call,
      FederationApi federation,
      String subscriber,
      int protocol,
      Map<Subject, Integer> known) {
    this.subscriber = subscriber;
    this.call = call;
    this.scope = new PeerScope(call);
    this.federation = federation;
    this.protocol = protocol;
    this.backlog = new DigestBacklog(known);
  }

  /**
   * @param protocol the version negotiated with the caller
   */
  static void serve(Call call, FederationApi federation, DigestsRequest request, int protocol) {
    var known = new HashMap<Subject, Integer>();
    for (KnownDigest digest : request.getKnownList()) {
      known.put(new Subject(digest.getCluster(), digest.getBeyond()), digest.getSum());
    }
    var handler = new DigestCall(call, federation, request.getCluster(), protocol, known);
    FederationApi.Subscription subscription =
        federation.digests(request.getCluster(), handler::onUpdate, call::fail);
    call.cleanup(subscription::cancel);
  }

  private void onUpdate(Told state) {
    // A removed peer must get the refusal, and not a digest that says that there is no data.
    Inbound.guarded(call, call.caller()::requireValid);

    latest = state;
    latestNanos = System.nanoTime();
    heartbeatDue = true;
    backlog.update(digests(state));
    if (latestNanos - lastResyncNanos >= RESYNC_NANOS && !isQuiet(state)) {
      lastResyncNanos = latestNanos;
      sentIdentities.clear();
      backlog.scheduleVerification();
    }
    write();
  }

  private boolean isQuiet(Told state) {
    return state.quiet().contains(federation.cluster());
  }

  private Map<Subject, Digest> digests(Told state) {
    var digests = new LinkedHashMap<Subject, Digest>();
    put(digests, new Subject(federation.cluster(), false), state.digest());
    put(digests, new Subject(federation.cluster(), true), state.beyond());
    for (Reachable other : state.reachable()) {
      put(digests, new Subject(other.cluster(), false), other.digest());
    }
    return digests;
  }

  private void put(Map<Subject, Digest> to, Subject subject, @Nullable Digest digest) {
    if (digest != null) {
      to.put(subject, scope.digest(digest));
    }
  }

  private void write() {
    while (!full && !call.isDone()) {
      if (call.isFull()) {
        full = true;
        call.onDrain(() -> {
          full = false;
          write();
        });
        return;
      }
      boolean heartbeatFirst = heartbeatDue && pieces >= PIECES_MAX;
      DigestPiece piece = heartbeatFirst ? null : backlog.next();
      Told state = latest;
      if (piece != null) {
        pieces++;
        call.write(update().setPiece(piece).build());
      } else if (heartbeatDue && state != null) {
        pieces = 0;
        call.write(buildHeartbeat(state));
      } else {
        return;
      }
    }
  }

  private DigestUpdate.Builder update() {
    return DigestUpdate.newBuilder()
        .setCluster(federation.cluster())
        .setProtocol(protocol)
        .setUptimeUs(System.nanoTime() / 1_000);
  }

  private DigestUpdate buildHeartbeat(Told state) {
    long since = (System.nanoTime() - latestNanos) / 1_000_000;
    DigestUpdate.Builder heartbeat =
        update()
            .setVersion(state.version())
            .setAgeMs(state.ageMillis() + since)
            .setTimeUs(federation.timeMicros())
            .setQuiet(isQuiet(state));
    Copied copied = state.copied();
    if (copied != null) {
      heartbeat.setCopied(FederationCodec.write(copied));
    }
    if (!state.networks().equals(sentNetworks)) {
      sentNetworks = state.networks();
      heartbeat.setAnnouncement(AnnouncementCodec.write(scope.announced(state.networks())));
    }
    About about = ifChanged(federation.about());
    if (about != null) {
      heartbeat.setAbout(FederationCodec.write(about));
    }
    var own = new Subject(federation.cluster(), false);
    var beyond = new Subject(federation.cluster(), true);
    heartbeat
        .setLate(state.digest() == null || backlog.isStale(own))
        .setLessBeyond(state.beyond() != null)
        .setBeyondLate(backlog.isStale(beyond));
    heartbeatDue = backlog.isStale(own) || backlog.isStale(beyond);
    for (Reachable other : state.reachable()) {
      heartbeat.addReachable(
          reachable(other, since).setQuiet(state.quiet().contains(other.cluster())));
      heartbeatDue |= backlog.isStale(new Subject(other.cluster(), false));
    }
    return heartbeat.build();
  }

  private org.mesohub.proto.v1.Reachable.Builder reachable(Reachable other, long sinceMillis) {
    var subject = new Subject(other.cluster(), false);
    Digest digest = other.digest();
    boolean stale = digest == null || digest.version() < other.version();
    long age = other.ageMillis() < 0 ? -1 : other.ageMillis() + sinceMillis;
    var reachable =
        org.mesohub.proto.v1.Reachable.newBuilder()
            .setCluster(other.cluster())
            .setHops(other.hops())
            .setVersion(other.version())
            .setLate(stale || backlog.isStale(subject))
            .setAgeMs(age);
    About about = other.about();
    About changedAbout = about == null ? null : ifChanged(about);
    if (changedAbout != null) {
      reachable.setAbout(FederationCodec.write(changedAbout));
    }
    return reachable;
  }

  /** Records a cluster's identity as sent and returns it; null if it was already sent. */
  private @Nullable About ifChanged(About all) {
    SortedSet<String> owned =
        all.owned().isEmpty() ? all.owned() : federation.shares().to(subscriber).among(all.owned());
    var about = new About(all.cluster(), all.identity(), owned, all.skippedCommits());
    return about.equals(sentIdentities.put(about.cluster(), about)) ? null : about;
  }
}
