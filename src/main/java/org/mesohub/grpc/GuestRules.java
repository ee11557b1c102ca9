package org.mesohub.grpc;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import org.mesohub.api.ApiException;
import org.mesohub.observation.rules.FindingReason;
import org.mesohub.observation.station.Change;
import org.mesohub.observation.station.Disclosure;
import org.mesohub.observation.station.Edit;
import org.mesohub.observation.station.Stamp;
import org.mesohub.proto.v1.StationEdit;
import org.mesohub.storage.catalog.EditCodec;
import org.mesohub.support.hash.Sha256;

/**
 * The flags and adjustments that a cluster has made on a partner's network, on their way to the
 * owner that answers its question. Their authors and reasons stay behind.
 */
public final class GuestRules {
  /** The most that travel with one question. */
  public static final int RULES_MAX = 2_000;

  private static final int BATCH_BYTES = 16;

  private GuestRules() {}

  /** In place of its reason, each has a mark that {@link #withReasons} replaces. */
  public static List<StationEdit> write(List<Edit> rules) {
    return rules.stream().map(GuestRules::withoutPrivateText).map(EditCodec::writeForPeer).toList();
  }

  private static Edit withoutPrivateText(Edit rule) {
    var stamp = new Stamp(rule.stamp().batch(), "", 0, rule.stamp().timeMicros(), "", "");
    String reason = Disclosure.readable(rule.reason()).isEmpty() ? rule.reason() : mark(rule);
    return new Edit(rule.station(), rule.period(), rule.change(), reason, stamp, rule.index());
  }

  private static String mark(Edit rule) {
    return "{reason of " + rule.id() + "}";
  }

  /** Completes a text that an owner has made of some rules. */
  public static String withReasons(String text, List<Edit> rules) {
    String completed = text;
    for (Edit rule : rules) {
      completed = completed.replace(mark(rule), FindingReason.published(rule));
    }
    return completed;
  }

  /** Fails as INVALID unless all are valid flags and adjustments of some networks. */
  public static List<Edit> read(List<StationEdit> messages, String sender, Set<String> networks) {
    if (messages.size() > RULES_MAX) {
      throw ApiException.invalid("rules: " + messages.size() + " given; send at most " + RULES_MAX);
    }
    List<Edit> rules = PeerEditCodec.read(messages, sender);
    for (Edit rule : rules) {
      if (!(rule.change() instanceof Change.Rule) || !networks.contains(rule.station().network())) {
        throw ApiException.invalid(
            "rules: send only flags and adjustments of the readable networks");
      }
    }
    return rules;
  }

  /**
   * Gives rules ids that follow from their contents. Caches know a rule by its id, so an id that
   * the sender has chosen could change the results of other readers.
   */
  public static List<Edit> withOwnIds(List<Edit> rules) {
    MessageDigest digest = Sha256.newDigest();
    rules.forEach(
        rule -> digest.update(Sha256.newDigest().digest(EditCodec.write(rule).toByteArray())));
    byte[] all = digest.digest();
    return rules.stream().map(rule -> withOwnId(rule, all)).toList();
  }

  private static Edit withOwnId(Edit rule, byte[] hashOfAll) {
    Stamp sent = rule.stamp();
    MessageDigest digest = Sha256.newDigest();
    digest.update(hashOfAll);
    byte[] hash = digest.digest(sent.batch().getBytes(StandardCharsets.UTF_8));
    String batch = HexFormat.of().formatHex(hash, 0, BATCH_BYTES);
    return rule.stamped(
            new Stamp(batch, sent.cluster(), 0, sent.timeMicros(), "", ""), rule.index())
        // The reason is the sender's own mark, which it needs back.
        .marked(true);
  }
}
