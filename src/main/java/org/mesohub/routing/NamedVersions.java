package org.mesohub.routing;

import java.util.ArrayDeque;

/**
 * The versions that a peer has announced recently, which bound the staleness of a mirror.
 * Thread-safe; times are nanoseconds on one clock.
 *
 * @deprecated a mirror is complete only at {@link PeerView#version}
 */
@Deprecated
public final class NamedVersions {
  private record Announcement(long version, long confirmedNanos) {}

  /** Ascending by version and time. */
  private final ArrayDeque<Announcement> announcements = new ArrayDeque<>();

  /** Records the latest commit that the peer has announced. */
  public synchronized void add(long version, long confirmedNanos) {
    Announcement last = announcements.peekLast();
    if (last != null && version < last.version) {
      announcements.clear(); // the peer has lost commits, so its earlier announcements are invalid
    }
    announcements.add(new Announcement(version, confirmedNanos));
    expire(confirmedNanos);
  }

  private void expire(long nowNanos) {
    while (!announcements.isEmpty()
        && nowNanos - announcements.getFirst().confirmedNanos > PeerView.CONFIRMED_NANOS) {
      announcements.removeFirst();
    }
  }

  /**
   * Whether {@code commit} covers everything that the peer had acknowledged {@link
   * PeerView#CONFIRMED_NANOS} ago.
   */
  public synchronized boolean areIn(long commit, long nowNanos) {
    expire(nowNanos);
    return !announcements.isEmpty() && announcements.getFirst().version <= commit;
  }
}
