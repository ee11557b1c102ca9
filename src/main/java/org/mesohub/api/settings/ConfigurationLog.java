package org.mesohub.api.settings;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import org.mesohub.api.ApiException;
import org.mesohub.cluster.raft.CatalogueLog;
import org.mesohub.proto.internal.v1.AppliedConfiguration;
import org.mesohub.proto.internal.v1.ConfigurationPart;
import org.mesohub.proto.internal.v1.ConfigurationProposal;
import org.mesohub.proto.internal.v1.ProposalOutcome;
import org.mesohub.proto.internal.v1.SharedConfiguration;
import org.mesohub.proto.internal.v1.StoredConfiguration;
import org.mesohub.storage.catalog.Registers;
import org.mesohub.support.hash.Sha256;

/**
 * The configuration that members share, in the replicated log. It may exceed the size of a
 * register, so it is stored in parts, and takes effect with the setting that names them.
 * Thread-safe.
 */
public final class ConfigurationLog {
  /** During a change the registers hold two configurations, besides all other settings. */
  static final int BYTES_MAX = Registers.BYTES_MAX / 4;

  private static final int PART_BYTES = Registers.VALUE_BYTES_MAX - 16;

  /** The bits of a version below the Raft term. */
  private static final int SEQUENCE_BITS = 20;

  private static final String NAME = "shared";
  private static final Settings.Kind<StoredConfiguration> CURRENT =
      new Settings.Kind<>("configuration", StoredConfiguration.parser(), BackupPolicy.never());
  private static final Settings.Kind<ConfigurationPart> PARTS =
      new Settings.Kind<>("configuration-part", ConfigurationPart.parser(), BackupPolicy.never());

  private final CatalogueLog catalogue;
  private final Settings settings;

  public ConfigurationLog(CatalogueLog catalogue) {
    this.catalogue = catalogue;
    this.settings = new Settings(catalogue);
  }

  /** Identifies a configuration: the paths in its YAML change with the content of its files. */
  public static ByteString hash(SharedConfiguration configuration) {
    return ByteString.copyFrom(Sha256.of(configuration.getYaml()));
  }

  /** The version that this node's log has; version 0 if it has none. */
  public StoredConfiguration current() {
    return current(catalogue.state().registers());
  }

  private static StoredConfiguration current(Registers registers) {
    return CURRENT.in(registers).getOrDefault(NAME, StoredConfiguration.getDefaultInstance());
  }

  /** The content of a version; empty if another has replaced it. */
  public Optional<SharedConfiguration> content(StoredConfiguration version) {
    Registers registers = catalogue.state().registers();
    if (!current(registers).equals(version)) {
      return Optional.empty();
    }
    Map<String, ConfigurationPart> parts = PARTS.in(registers);
    ByteString bytes = ByteString.EMPTY;
    for (String name : partNames(version)) {
      bytes = bytes.concat(Objects.requireNonNull(parts.get(name), name).getContent());
    }
    try {
      return Optional.of(SharedConfiguration.parseFrom(bytes));
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalStateException("the shared configuration in the log is unreadable", e);
    }
  }

  /** Whether a node was ever invited; members that were all configured by hand share nothing. */
  public boolean hasInvitations() {
    return !settings.all(NodeInvitations.KIND).isEmpty();
  }

  /**
   * Stores a member's configuration unless the log has a later one. Blocks; call it on the leader.
   */
  public synchronized ProposalOutcome propose(ConfigurationProposal proposal) {
    StoredConfiguration former = current(catalogue.confirmed().registers());
    ByteString bytes =
        proposal.getConfiguration().toBuilder().clearOriginal().build().toByteString();

    if (bytes.size() > BYTES_MAX) {
      return ProposalOutcome.newBuilder()
          .setRefusal(
              "the shared keys and the files that they name have %,d bytes, and the limit is %,d: reduce the profiles or certificate bundles"
                  .formatted(bytes.size(), BYTES_MAX))
          .build();
    }
    StoredConfiguration decided = decide(former, proposal, catalogue.status().term());
    if (!decided.equals(former)) {
      StoredConfiguration next =
          decided.getHash().equals(former.getHash()) ? decided : writeParts(former, decided, bytes);
      settings.update(
          CURRENT,
          NAME,
          stored -> {
            if ((stored == null ? 0 : stored.getVersion()) != former.getVersion()) {
              throw ApiException.unavailable(
                  "the configuration was changed concurrently; try again");
            }
            return next;
          });
      removePartsExcept(next);
    }
    boolean isStored = decided.getHash().equals(hash(proposal.getConfiguration()));
    return ProposalOutcome.newBuilder().setVersion(isStored ? decided.getVersion() : 0).build();
  }

  /**
   * The version that is in force after a proposal; the parts of new content are not counted yet.
   */
  static StoredConfiguration decide(
      StoredConfiguration current, ConfigurationProposal proposal, long term) {
    AppliedConfiguration basis = proposal.getBasis();
    ByteString hash = hash(proposal.getConfiguration());
    long latest = Math.max(current.getVersion(), basis.getVersion());
    if (hash.equals(current.getHash())) {
      return current.toBuilder().setVersion(latest).build();
    }
    var next = StoredConfiguration.newBuilder().setHash(hash);
    if (hash.equals(basis.getHash())) {
      // No edit: it fills an empty log, or one that a recovery has rolled back.
      long version = Math.max(1, basis.getVersion());
      return version > current.getVersion() ? next.setVersion(version).build() : current;
    }
    // An edit of an outdated copy would undo the changes that the copy has missed.
    boolean isInformed =
        Math.max(basis.getVersion(), basis.getReplaceableVersion()) >= current.getVersion()
            || (basis.getVersion() == 0 && basis.getHash().equals(current.getHash()))
            || proposal.getNode().equals(current.getAuthor());
    // A recovery skips terms, so a later edit outranks all versions that the log has lost.
    long version = Math.max(latest + 1, term << SEQUENCE_BITS);
    return isInformed ? next.setVersion(version).setAuthor(proposal.getNode()).build() : current;
  }

  private StoredConfiguration writeParts(
      StoredConfiguration former, StoredConfiguration decided, ByteString bytes) {
    removePartsExcept(former); // those of an interrupted change
    StoredConfiguration next =
        decided.toBuilder().setParts((bytes.size() + PART_BYTES - 1) / PART_BYTES).build();
    int from = 0;
    for (String name : partNames(next)) {
      int to = Math.min(bytes.size(), from + PART_BYTES);
      var part = ConfigurationPart.newBuilder().setContent(bytes.substring(from, to)).build();
      settings.update(PARTS, name, stored -> part);
      from = to;
    }
    return next;
  }

  private void removePartsExcept(StoredConfiguration kept) {
    List<String> names = partNames(kept);
    for (String name : settings.all(PARTS).keySet()) {
      if (!names.contains(name)) {
        // Another leader may have stored a version since.
        settings.update(PARTS, name, stored -> partNames(current()).contains(name) ? stored : null);
      }
    }
  }

  private static List<String> partNames(StoredConfiguration version) {
    String hash = HexFormat.of().formatHex(version.getHash().toByteArray());
    return IntStream.range(0, version.getParts()).mapToObj(i -> hash + "/" + i).toList();
  }
}
