package org.mesohub.backup;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.mesohub.api.ApiException;
import org.mesohub.catalog.CatalogueState;
import org.mesohub.catalog.NameRegisters;
import org.mesohub.catalog.Registers;
import org.mesohub.proto.internal.v1.Entry;
import org.mesohub.proto.internal.v1.PartnerSetting;
import org.mesohub.proto.v1.AlertDefinition;
import org.mesohub.routing.AccessRules;
import org.mesohub.settings.Partner;
import org.mesohub.settings.RememberedAnswers;
import org.mesohub.settings.Settings;
import org.mesohub.settings.StoredAccess;

/**
 * The fate of each kind of setting in a backup. A kind that is not listed here is left out: tokens,
 * the cluster's key and its name. In a restore, the target's own value of a setting prevails.
 */
final class BackedUpSettings {
  /** By prefix of the registers: what a backup holds of a value; empty for nothing. */
  private static final Map<String, UnaryOperator<ByteString>> KEPT =
      Map.of(
          NameRegisters.FORMER,
          UnaryOperator.identity(),
          StoredAccess.REMOVED,
          UnaryOperator.identity(),
          AccessRules.REMOVED,
          UnaryOperator.identity(),
          StoredAccess.TOKEN_HOLDER,
          UnaryOperator.identity(),
          RememberedAnswers.KIND.register(""),
          UnaryOperator.identity(),
          Partner.KIND.register(""),
          BackedUpSettings::partnerName,
          Settings.ALERT_RULES.register(""),
          BackedUpSettings::ruleWithoutDestinations);

  private BackedUpSettings() {}

  /** Without shares and link, a partner reads nothing, and its networks still stay apart. */
  private static ByteString partnerName(ByteString value) {
    try {
      PartnerSetting partner = PartnerSetting.parseFrom(value);
      return partner.hasInvitation()
          ? ByteString.EMPTY
          : PartnerSetting.newBuilder().setCluster(partner.getCluster()).build().toByteString();
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalStateException("the register of a partner is damaged", e);
    }
  }

  /** A URL is a secret, and a recipient may have been removed since. */
  private static ByteString ruleWithoutDestinations(ByteString value) {
    try {
      var rule = AlertDefinition.newBuilder().mergeFrom(value);
      return rule.clearWebhook().clearBody().clearMail().build().toByteString();
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalStateException("the register of an alert rule is damaged", e);
    }
  }

  /** The registers of settings as a backup has them. */
  static Map<String, Registers.Value> of(Registers all) {
    var kept = new TreeMap<String, Registers.Value>();
    for (var kind : KEPT.entrySet()) {
      all.startingWith(kind.getKey())
          .forEach(
              (name, value) ->
                  kept.put(
                      name,
                      new Registers.Value(value.version(), kind.getValue().apply(value.bytes()))));
    }
    kept.values().removeIf(value -> value.bytes().isEmpty());
    return kept;
  }

  /** The entries that add the settings of a backup which the target lacks. */
  static List<Entry.Builder> entries(Registers here, Registers backup) {
    var entries = new ArrayList<Entry.Builder>();
    Map<String, Registers.Value> missing = of(backup);
    missing.keySet().removeAll(here.byName().keySet());
    missing.forEach(
        (name, value) -> {
          Entry.Builder entry = Registers.entry(name, 0, value.bytes());
          entries.add(
              name.startsWith(Registers.SETTINGS)
                  ? entry.setSetSetting(entry.getSetRegister())
                  : entry);
        });
    return entries;
  }

  /** Fails as INVALID if a former name in one catalogue would hide a network of the other. */
  static void requireSameNames(CatalogueState here, CatalogueState backup) {
    requireUnused(
        backup,
        here,
        "the backup has renamed the network %1$s to %2$s; nothing was changed: first run 'mesohub network rename %1$s %2$s' here");
    requireUnused(
        here,
        backup,
        "this cluster has renamed the backup's network %s to %s; nothing was changed: restore into a new cluster, and rename it there");
  }

  private static void requireUnused(CatalogueState renamed, CatalogueState other, String message) {
    var used = new HashSet<>(NameRegisters.former(other.registers()).values());
    other.days().values().forEach(day -> used.addAll(day.networks()));
    NameRegisters.former(renamed.registers())
        .forEach(
            (former, current) -> {
              if (used.contains(former)) {
                throw ApiException.invalid(message.formatted(former, current));
              }
            });
  }
}
