package org.mesohub.api.settings;

import org.mesohub.proto.internal.v1.NodeInvitation;

/** The stored invitations of members. */
public final class NodeInvitations {
  /** By node id. */
  public static final Settings.Kind<NodeInvitation> KIND =
      new Settings.Kind<>("node", NodeInvitation.parser(), BackupPolicy.never());

  private NodeInvitations() {}

  /** Whether a node may still call with an invitation. A join that has begun may outlast it. */
  public static boolean isOpen(NodeInvitation stored, long nowMicros) {
    return nowMicros <= stored.getInvitation().getExpiresUs() || !stored.getFingerprint().isEmpty();
  }
}
