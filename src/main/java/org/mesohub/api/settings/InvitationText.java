package org.mesohub.api.settings;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.InvalidProtocolBufferException;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.zip.CRC32;
import org.mesohub.api.ApiException;
import org.mesohub.observation.notice.ChangeCode;
import org.mesohub.proto.v1.Invitation;

/**
 * Writes an invitation as one word with a checksum.
 *
 * @param kind the command group that issues and redeems it
 */
public record InvitationText(String kind) {
  public static final InvitationText PEER = new InvitationText("peer");
  public static final InvitationText NODE = new InvitationText("node");

  public String write(Invitation invitation) {
    byte[] body = invitation.toByteArray();
    var checksum = new CRC32();
    checksum.update(prefix().getBytes(UTF_8));
    checksum.update(body);
    var bytes =
        ByteBuffer.allocate(body.length + Integer.BYTES)
            .put(body)
            .putInt((int) checksum.getValue());
    return prefix() + Base64.getUrlEncoder().withoutPadding().encodeToString(bytes.array());
  }

  /**
   * Ignores white space, which mail programs insert. Fails as INVALID, without quoting the text.
   */
  public Invitation read(String text) {
    String word = text.replaceAll("(?U)\\s", "");
    if (!word.startsWith(prefix())) {
      throw ApiException.invalidField("token", ChangeCode.NOT_AN_INVITATION.of(kind, prefix()));
    }
    try {
      byte[] bytes = Base64.getUrlDecoder().decode(word.substring(prefix().length()));
      Invitation invitation =
          Invitation.parser().parseFrom(bytes, 0, Math.max(0, bytes.length - Integer.BYTES));
      if (!write(invitation).equals(word) || invitation.getAddressesCount() == 0) {
        throw damaged();
      }
      return invitation;
    } catch (IllegalArgumentException | InvalidProtocolBufferException e) {
      throw damaged();
    }
  }

  private String prefix() {
    return "mesohub-" + kind + "-";
  }

  private static ApiException damaged() {
    return ApiException.invalidField(
        "token",
        ChangeCode.INVALID_VALUE.of(
            "the invitation is truncated or altered: copy the whole line again, or ask for a new one"));
  }
}
