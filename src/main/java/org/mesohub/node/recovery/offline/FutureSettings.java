package org.mesohub.node.recovery.offline;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import org.mesohub.api.settings.NodeInvitations;
import org.mesohub.api.settings.Partner;
import org.mesohub.api.settings.RememberedAnswers;
import org.mesohub.proto.internal.v1.NodeInvitation;
import org.mesohub.proto.internal.v1.PartnerSetting;
import org.mesohub.proto.internal.v1.PendingInvitation;
import org.mesohub.proto.internal.v1.StoredSensors;
import org.mesohub.proto.v1.RememberedAnswer;
import org.mesohub.storage.catalog.FutureTimes;

/** Dates back the settings that were made under a clock that was ahead. */
record FutureSettings(long nowMicros) implements FutureTimes.RegisterMend {
  @Override
  public ByteString apply(String register, ByteString value) throws InvalidProtocolBufferException {
    if (register.startsWith(RememberedAnswers.KIND.register(""))) {
      return mend(RememberedAnswer.parseFrom(value)).toByteString();
    }
    if (register.startsWith(NodeInvitations.KIND.register(""))) {
      NodeInvitation.Builder node = NodeInvitation.parseFrom(value).toBuilder();
      expire(node.getInvitationBuilder());
      return node.build().toByteString();
    }
    if (register.startsWith(Partner.KIND.register(""))) {
      PartnerSetting.Builder partner = PartnerSetting.parseFrom(value).toBuilder();
      if (partner.hasInvitation()) {
        expire(partner.getInvitationBuilder());
      }
      if (partner.hasRenewal()) {
        expire(partner.getRenewalBuilder().getInvitationBuilder());
      }
      return partner.build().toByteString();
    }
    return value;
  }

  /** A corrected sensor has to precede the values that were read by it, which are dated now. */
  private RememberedAnswer mend(RememberedAnswer answer) throws InvalidProtocolBufferException {
    StoredSensors.Builder records = StoredSensors.parseFrom(answer.getRecords()).toBuilder();
    records.getEntriesBuilderList().stream()
        .filter(entry -> entry.getChange().getMadeUs() >= nowMicros)
        .forEach(entry -> entry.getChangeBuilder().setMadeUs(nowMicros - 1));
    return answer.toBuilder().setRecords(records.build().toByteString()).build();
  }

  /** How long an invitation has been open is unknown, so none stays valid. */
  private void expire(PendingInvitation.Builder invitation) {
    invitation.setExpiresUs(Math.min(invitation.getExpiresUs(), nowMicros));
  }
}
