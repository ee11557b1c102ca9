package org.mesohub.grpc.peer;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.Caller;
import org.mesohub.api.FederationApi;
import org.mesohub.api.FederationApi.Copied;
import org.mesohub.api.FederationApi.Reachable;
import org.mesohub.api.FederationApi.Told;
import org.mesohub.grpc.FederationCodec;
import org.mesohub.grpc.call.Call;
import org.mesohub.grpc.wire.DigestBacklog;
import org.mesohub.grpc.wire.DigestBacklog.Subject;
import org.mesohub.proto.v1.DigestPiece;
import org.mesohub.proto.v1.DigestUpdate;
import org.mesohub.proto.v1.DigestsRequest;
import org.mesohub.proto.v1.KnownDigest;
import org.mesohub.routing.About;
import org.mesohub.routing.Digest;

/**
 * Serves a digest subscription: streams what this cluster holds and which clusters it reaches, at
 * the subscriber's pace. Changes made while a message is in flight go into the next one. Confined
 * to the call's context.
 */
final class DigestCall {
  /** Pieces between two signs of life, while there are any. */
  private static final int PIECES_MAX = 4;

  /** So often all that was told is told or compared again. */
  private static final long AGAIN_NANOS = 60_000_000_000L;

  /** By protocol 1, which knows no late digests, they are told as ones not confirmed for long. */
  private static final long LATE_MS = 60_000;

  private final Call call;
  private final PeerScope scope;
  private final FederationApi federation;
  private final int protocol;
  private final DigestBacklog backlog;
  private final Map<String, About> abouts = new HashMap<>();
  private @Nullable Told latest;
  private long latestNanos;
  private long againNanos = System.nanoTime();

  /** Whether there is something newer than the last sign of life, or that one named it late. */
  private boolean signDue;

  private int pieces;
  private boolean full;

  private DigestCall(
      Call call, FederationApi federation, int protocol, Map<Subject, Integer> known) {
    this.call = call;
    this.scope = new PeerScope(call);
    this.federation = federation;
    this.protocol = protocol;
    this.backlog = new DigestBacklog(known);
  }

  /**
   * @param protocol that is spoken with the caller
   */
  static void serve(Call call, FederationApi federation, DigestsRequest request, int protocol) {
    var known = new HashMap<Subject, Integer>();
    for (KnownDigest digest : request.getKnownList()) {
      known.put(new Subject(digest.getCluster(), digest.getBeyond()), digest.getSum());
    }
    var told = new DigestCall(call, federation, protocol, known);
    FederationApi.Subscription subscription =
        federation.digests(request.getCluster(), told::tell, call::fail);
    call.cleanup(subscription::cancel);
  }

  private void tell(Told told) {
    if (call.caller().revoked().getAsBoolean()) {
      call.fail(Caller.revocation());
      return;
    }
    latest = told;
    latestNanos = System.nanoTime();
    signDue = true;
    backlog.now(digests(told));
    if (latestNanos - againNanos >= AGAIN_NANOS) {
      againNanos = latestNanos;
      abouts.clear();
      if (protocol == 1) {
        backlog.forget();
      } else {
        backlog.compare();
      }
    }
    write();
  }

  private Map<Subject, Digest> digests(Told told) {
    var digests = new LinkedHashMap<Subject, Digest>();
    put(digests, new Subject(federation.cluster(), false), told.digest());
    put(digests, new Subject(federation.cluster(), true), told.beyond());
    for (Reachable other : told.reachable()) {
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
        call.onDrain(
            () -> {
              full = false;
              write();
            });
        return;
      }
      boolean sign = protocol == 1 || (signDue && pieces >= PIECES_MAX);
      DigestPiece piece = sign ? null : backlog.next();
      Told told = latest;
      if (piece != null) {
        pieces++;
        call.write(update().setPiece(piece).build());
      } else if (signDue && told != null) {
        pieces = 0;
        call.write(sign(told));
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

  private DigestUpdate sign(Told told) {
    long since = (System.nanoTime() - latestNanos) / 1_000_000;
    DigestUpdate.Builder sign =
        update()
            .setVersion(told.version())
            .setAgeMs(told.ageMillis() + since)
            .setTimeUs(federation.timeMicros());
    Copied copied = told.copied();
    if (copied != null) {
      sign.setCopied(FederationCodec.write(copied));
    }
    About about = news(federation.about());
    if (about != null) {
      sign.setAbout(FederationCodec.write(about));
    }
    var own = new Subject(federation.cluster(), false);
    var beyond = new Subject(federation.cluster(), true);
    if (protocol == 1) {
      Digest digest = backlog.whole(own);
      if (digest != null) {
        sign.setDigest(FederationCodec.write(digest));
        Digest less = told.beyond();
        if (less != null) {
          sign.setBeyond(FederationCodec.write(scope.digest(less)));
        }
      }
    } else {
      sign.setLate(told.digest() == null || backlog.isLate(own))
          .setLessBeyond(told.beyond() != null)
          .setBeyondLate(backlog.isLate(beyond));
    }
    signDue = backlog.isLate(own) || backlog.isLate(beyond);
    for (Reachable other : told.reachable()) {
      sign.addReachable(reachable(other, since));
      signDue |= backlog.isLate(new Subject(other.cluster(), false));
    }
    return sign.build();
  }

  private org.mesohub.proto.v1.Reachable reachable(Reachable other, long sinceMillis) {
    var subject = new Subject(other.cluster(), false);
    Digest digest = other.digest();
    boolean late = digest == null || digest.version() < other.version();
    long age = other.ageMillis() < 0 ? -1 : other.ageMillis() + sinceMillis;
    var reachable =
        org.mesohub.proto.v1.Reachable.newBuilder()
            .setCluster(other.cluster())
            .setHops(other.hops())
            .setVersion(other.version());
    if (protocol == 1) {
      Digest news = backlog.whole(subject);
      if (news != null) {
        reachable.setDigest(FederationCodec.write(news));
      }
      reachable.setAgeMs(late && age >= 0 ? Math.max(age, LATE_MS) : age);
    } else {
      reachable.setLate(late || backlog.isLate(subject)).setAgeMs(age);
    }
    About about = other.about();
    About said = about == null ? null : news(about);
    if (said != null) {
      reachable.setAbout(FederationCodec.write(said));
    }
    return reachable.build();
  }

  /** What a cluster says of itself, when that is news. */
  private @Nullable About news(About about) {
    return about.equals(abouts.put(about.cluster(), about)) ? null : about;
  }
}
