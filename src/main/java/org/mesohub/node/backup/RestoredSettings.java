package org.mesohub.node.backup;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.Right;
import org.mesohub.api.settings.BackupPolicy.Part;
import org.mesohub.api.settings.ClusterKeys;
import org.mesohub.api.settings.Partner;
import org.mesohub.api.settings.PausedAccess;
import org.mesohub.api.settings.Settings;
import org.mesohub.api.settings.StoredAccess;
import org.mesohub.api.settings.StoredDeliveries;
import org.mesohub.api.settings.StoredDisclosures;
import org.mesohub.proto.internal.v1.BackupNotes;
import org.mesohub.proto.internal.v1.Entry;
import org.mesohub.proto.internal.v1.NameSetting;
import org.mesohub.proto.internal.v1.PartnerSetting;
import org.mesohub.proto.internal.v1.TokenSetting;
import org.mesohub.storage.catalog.NameRegisters;
import org.mesohub.storage.catalog.Registers;
import org.mesohub.support.hash.Sha256;

/**
 * The settings that a restore adds to a cluster. Whatever shows rows to other clusters or to the
 * public returns paused, because it may have been revoked since the backup.
 */
final class RestoredSettings {
  private static final RegisterFamily<TokenSetting> TOKENS = RegisterFamily.of(StoredAccess.TOKEN);
  private static final int TOKEN_ID_BYTES = 6;

  /** For a backup without notes. */
  private static final String OLD_BACKUP =
      "a backup of release 0.4.0 or earlier has no tokens, console keys, added peers, links, shares, publications, destinations of alerts or cluster name: set them again; consoles are refused until they have new keys (mesohub console create)";

  private final Registers here;
  private final ServiceAccess target;
  private final @Nullable BackupNotes notes;

  /** The registers to add, by name. */
  private final SortedMap<String, ByteString> added;

  private final List<String> missing = new ArrayList<>();

  /** Fails as INVALID if the backup needs tokens, and the cluster cannot have any. */
  RestoredSettings(Registers here, ServiceAccess target, Registers backup, boolean withAccess) {
    this.here = here;
    this.target = target;
    this.notes = notes(backup);
    this.added = BackedUpSettings.selected(backup);
    BackupNotes known = notes == null ? BackupNotes.getDefaultInstance() : notes;
    missing.addAll(known.getOmittedList());
    boolean hasOtherTokens = hasOtherTokens(known);
    addConfiguredTokens(known);
    added.keySet().removeAll(here.byName().keySet());
    addName(known.getClusterName());
    if (withAccess) {
      pauseTokens(hasOtherTokens);
      pause(StoredAccess.PUBLISHED, StoredAccess.PAUSED_PUBLISHED, network -> true);
      pause(StoredAccess.OUTDOOR, StoredAccess.PAUSED_OUTDOOR, network -> true);
      pause(StoredDeliveries.KIND, StoredDeliveries.PAUSED, delivery -> true);
      pause(ClusterKeys.KIND, ClusterKeys.PAUSED, key -> true);
      BackedUpSettings.PARTNERS.replaceIn(added, RestoredSettings::paused);
      if (!known.getKnowsDisclosures()) {
        StoredDisclosures.offered(backup, true)
            .forEach(network ->
                added.put(StoredDisclosures.PENDING + network, ByteString.copyFromUtf8("1")));
      }
    } else {
      leaveAccessOut();
    }
    added.keySet().removeAll(here.byName().keySet());
    if (hasTokens() && !target.canStoreTokens()) {
      throw ApiException.invalid(
          "the backup's store needs tokens, and the members of this cluster have no certificates; nothing was changed: configure tls, or restore with --without-access");
    }
  }

  private static @Nullable BackupNotes notes(Registers backup) {
    Registers.Value notes = backup.get(BackedUpSettings.NOTES);
    try {
      return notes == null ? null : BackupNotes.parseFrom(notes.bytes());
    } catch (InvalidProtocolBufferException e) {
      throw ApiException.invalid("the notes of the backup cannot be read: use another backup");
    }
  }

  /** Whether the cluster has a token that the backup does not know. */
  private boolean hasOtherTokens(BackupNotes known) {
    Set<ByteString> saved =
        Stream.concat(TOKENS.in(added).values().stream(), known.getConfiguredTokensList().stream())
            .map(TokenSetting::getHash)
            .collect(Collectors.toSet());
    return Stream.concat(
            target.configuredTokens().stream(), StoredAccess.TOKEN.in(here).values().stream())
        .anyMatch(token -> !saved.contains(token.getHash()));
  }

  /** A file with tokens decides about those of the lost file; without one, they become stored. */
  private void addConfiguredTokens(BackupNotes known) {
    if (!target.configuredTokens().isEmpty()) {
      return;
    }
    for (TokenSetting token : known.getConfiguredTokensList()) {
      byte[] digest = Sha256.newDigest().digest(token.getHash().toByteArray());
      String id = HexFormat.of().formatHex(digest, 0, TOKEN_ID_BYTES);
      TokenSetting.Builder stored = token.toBuilder();
      stored.getInfoBuilder().setId(id).setConfigured(false).setCreatedBy("(configuration file)");
      added.put(StoredAccess.TOKEN.register(id), stored.build().toByteString());
    }
  }

  private void addName(String name) {
    if (name.isEmpty() || name.equals(target.clusterName())) {
      return;
    }
    if (target.clusterName().isEmpty()) {
      added.put(
          NameRegisters.CLUSTER, NameSetting.newBuilder().setName(name).build().toByteString());
    } else {
      missing.add(
          "the name %s: this cluster keeps its own, %s".formatted(name, target.clusterName()));
      // Partners know the key and the links under the other name.
      BackedUpSettings.PARTNERS.replaceIn(
          added, partner -> partner.toBuilder().clearLink().build());
      added.remove(ClusterKeys.KIND.register(ClusterKeys.NAME));
      added.remove(ClusterKeys.PAUSED.register(ClusterKeys.NAME));
    }
  }

  /** The token of a peer is a share, but one token must remain to keep the store closed. */
  private void pauseTokens(boolean hasOtherTokens) {
    Predicate<TokenSetting> isOfPeer = token -> has(token, Right.PEER) && !has(token, Right.ADMIN);
    boolean staysClosed =
        !target.configuredTokens().isEmpty()
            || !StoredAccess.TOKEN.in(here).isEmpty()
            || !TOKENS.in(added).values().stream().allMatch(isOfPeer);
    pause(
        StoredAccess.TOKEN,
        StoredAccess.PAUSED_TOKEN,
        token -> hasOtherTokens || (staysClosed && isOfPeer.test(token)));
  }

  private static boolean has(TokenSetting token, Right right) {
    return token.getInfo().getRightsList().contains(right.toString());
  }

  private <T extends Message> void pause(
      Settings.Kind<T> active, Settings.Kind<T> paused, Predicate<T> chosen) {
    RegisterFamily.of(active)
        .in(added)
        .forEach((name, value) -> {
          if (chosen.test(value)) {
            added.remove(active.register(name));
            added.put(paused.register(name), value.toByteString());
          }
        });
  }

  private static PartnerSetting paused(PartnerSetting partner) {
    return partner.toBuilder()
        .clearShares()
        .clearPausedShares()
        .addAllPausedShares(Partner.joined(partner.getPausedSharesList(), partner.getSharesList()))
        .clearMayReclaim()
        .build();
  }

  /** A partner keeps only its name: it reads nothing, and its networks still stay apart. */
  private void leaveAccessOut() {
    for (RegisterFamily<?> family : BackedUpSettings.FAMILIES) {
      if (family.policy().part() != Part.MEANING) {
        family.describe(added).ifPresent(missing::add);
        added.keySet().removeIf(name -> name.startsWith(family.prefix()));
      }
    }
    BackedUpSettings.PARTNERS
        .in(added)
        .forEach((name, partner) -> {
          if (partner.hasLink() || partner.getSharesCount() + partner.getPausedSharesCount() > 0) {
            missing.add("the link to " + name + " and its shares");
          }
        });
    BackedUpSettings.PARTNERS.replaceIn(
        added, partner -> PartnerSetting.newBuilder().setCluster(partner.getCluster()).build());
  }

  /** Whether tokens come into force. */
  boolean hasTokens() {
    return !TOKENS.in(added).isEmpty();
  }

  /** Administrators' tokens come first, so that one can repeat a restore that fails in between. */
  List<Entry.Builder> entries() {
    var names = new LinkedHashSet<String>();
    TOKENS
        .in(added)
        .forEach((id, token) -> {
          if (has(token, Right.ADMIN)) {
            names.add(StoredAccess.TOKEN.register(id));
          }
        });
    names.addAll(added.keySet());
    var entries = new ArrayList<Entry.Builder>();
    for (String name : names) {
      Entry.Builder entry = Registers.entry(name, 0, Objects.requireNonNull(added.get(name)));
      entries.add(
          name.startsWith(Registers.SETTINGS)
              ? entry.setSetSetting(entry.getSetRegister())
              : entry);
    }
    return entries;
  }

  /**
   * The lines for the operator.
   *
   * @param after the registers of the cluster once the entries are applied
   */
  List<String> report(Registers after) {
    var returned = new ArrayList<String>();
    if (added.containsKey(NameRegisters.CLUSTER)) {
      returned.add("cluster name: " + NameRegisters.cluster(after, ""));
    }
    BackedUpSettings.FAMILIES.stream()
        .filter(family -> family.policy().part() != Part.PAUSED)
        .forEach(family -> family.describe(added).ifPresent(returned::add));
    List<String> paused = PausedAccess.describe(after);
    var lines = new ArrayList<String>();
    addSection(lines, "returned:", returned);
    addSection(lines, "paused until 'mesohub access resume':", paused);
    addSection(lines, "missing:", missing);
    if (notes == null) {
      lines.add(OLD_BACKUP);
      return lines;
    }
    if (hasTokens()) {
      lines.add("this cluster needs tokens: set MESOHUB_TOKEN to one that has returned");
    }
    if (!paused.isEmpty()
        || BackedUpSettings.FAMILIES.stream()
            .anyMatch(
                family -> family.policy().part() == Part.ACCESS && !family.in(added).isEmpty())) {
      lines.add(
          "access is as at the time of the backup: repeat later revocations (token revoke, console revoke, peer unshare, peer remove, deliver remove, access publish --stop)");
    }
    lines.add("the configuration file is not part of a backup");
    return lines;
  }

  private static void addSection(List<String> lines, String heading, List<String> items) {
    if (!items.isEmpty()) {
      lines.add(heading);
      items.forEach(item -> lines.add("  " + item));
    }
  }
}
