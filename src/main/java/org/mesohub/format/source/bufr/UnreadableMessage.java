package org.mesohub.format.source.bufr;

/** One message or subset cannot be read; the others of its input are not affected. */
final class UnreadableMessage extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /** The next step for a valid message that is not supported. */
  static final String CONVERT = "; decode it to CSV first, for example with ecCodes or pdbufr";

  UnreadableMessage(String reason) {
    super(reason, null, false, false);
  }

  static UnreadableMessage damaged(String symptom) {
    return new UnreadableMessage("it is damaged: " + symptom + "; fetch it again");
  }
}
