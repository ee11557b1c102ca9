package org.mesohub.grpc;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.mesohub.storage.placement.Member;

/** Says who leads as it was told. Thread-safe. */
public final class FakeLeadership implements Leadership {
  private @Nullable Member leader;
  private boolean self;
  private int waiting;
  private int asked;
  private Promise<Void> known = Promise.promise();

  /** How many have waited for a leader. */
  public synchronized int waiting() {
    return waiting;
  }

  /** How often {@link #leader} was called. */
  public synchronized int asked() {
    return asked;
  }

  /** Of a node that leads. */
  public static FakeLeadership self() {
    var leadership = new FakeLeadership();
    leadership.leadsSelf();
    return leadership;
  }

  public synchronized void leads(Member member) {
    leader = member;
    self = false;
    known.tryComplete();
  }

  public synchronized void leadsSelf() {
    leadsSelf(member("self", 1));
  }

  public synchronized void leadsSelf(Member itself) {
    leader = itself;
    self = true;
    known.tryComplete();
  }

  public synchronized void nobodyLeads() {
    leader = null;
    self = false;
    known = Promise.promise();
  }

  /** A member whose internal port is on loopback. */
  public static Member member(String id, int internalPort) {
    return new Member(id, 1, "127.0.0.1", 1, 1, internalPort, id + ".example.org:8080", true);
  }

  @Override
  public synchronized Optional<Member> leader() {
    asked++;
    return Optional.ofNullable(leader);
  }

  @Override
  public synchronized boolean isSelf() {
    return self;
  }

  @Override
  public Optional<String> trouble() {
    return Optional.empty();
  }

  @Override
  public synchronized Future<Void> awaitKnown(Duration patience) {
    waiting++;
    return known.future();
  }
}
