package org.mesohub.api.config;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.mesohub.cluster.raft.RosterFile;
import org.mesohub.proto.internal.v1.AppliedConfiguration;
import org.mesohub.proto.internal.v1.MemberRecord;
import org.mesohub.proto.internal.v1.SharedConfiguration;
import org.mesohub.storage.catalog.Rosters;
import org.mesohub.storage.placement.Member;
import org.mesohub.storage.placement.Members;
import org.mesohub.storage.placement.Roster;
import org.mesohub.support.disk.DurableFile;
import org.mesohub.support.disk.Platform;
import org.mesohub.support.tls.Authority;
import org.mesohub.support.tls.Certified;
import org.mesohub.support.tls.PeerTls;
import org.mesohub.support.tls.Validity;

/**
 * The private folder {@code member} of a node that has invited members or joined by an invitation.
 * The methods block.
 */
public record MemberFolder(Path data) {
  /** The key of the certificate authority, beside its certificate. */
  public static final String AUTHORITY_KEY = "authority-key.pem";

  public static final Duration CERTIFICATE_VALIDITY = Duration.ofDays(90);

  static final String SHARED = "shared.yaml";
  private static final String RECORD = "record";
  private static final String APPLIED = "applied";

  /** The hash of the shared keys in a founder's own file, as release 0.4.0 has recorded it. */
  private static final String PUBLISHED = "published";

  public Path file(String name) {
    return data.toAbsolutePath().resolve("member").resolve(name);
  }

  /** The record, with the latest known members; null if this is no such node. */
  public @Nullable MemberRecord read() throws IOException {
    if (!Files.exists(file(RECORD))) {
      return null;
    }
    MemberRecord stored = MemberRecord.parseFrom(Files.readAllBytes(file(RECORD)));
    if (stored.getMembersList().stream().noneMatch(one -> one.getId().equals(stored.getNode()))) {
      throw new IOException(file(RECORD) + " is damaged");
    }
    Roster roster = new RosterFile(data).read();
    return roster.epoch() >= stored.getEpoch() && roster.member(stored.getNode()).isPresent()
        ? withMembers(stored, roster.epoch(), roster.all())
        : stored;
  }

  public static MemberRecord withMembers(MemberRecord record, long epoch, List<Member> members) {
    MemberRecord.Builder next = record.toBuilder().setEpoch(epoch).clearMembers();
    members.forEach(member -> next.addMembers(Rosters.toProto(member, false)));
    HostPort listen =
        HostPort.parse(record.getListen()).filter(at -> !at.isLoopback()).orElse(null);
    if (listen != null
        && record.getMembersCount() > 0
        && listen.host().equals(members(record).self().host())) { // it follows a renumbered host
      next.setListen(new HostPort(members(next.build()).self().host(), listen.port()).toString());
    }
    return next.build();
  }

  public static Members members(MemberRecord record) {
    return new Members(
        record.getNode(), record.getMembersList().stream().map(Rosters::fromProto).toList());
  }

  /** Replaces the record; null makes the node standalone. */
  public void writeRecord(@Nullable MemberRecord record) throws IOException {
    if (record == null) {
      Files.deleteIfExists(file(RECORD));
    } else {
      write(RECORD, record.toByteString());
    }
  }

  public void writeAuthority(String certificatePem, String keyPem) throws IOException {
    write("authority.pem", ByteString.copyFromUtf8(certificatePem));
    write(AUTHORITY_KEY, ByteString.copyFromUtf8(keyPem));
  }

  /**
   * Gives this member a new key and a certificate, which is backdated in case the clock is ahead.
   */
  public void issueCertificate(Member self, Instant now) throws IOException {
    String key = Files.readString(file(AUTHORITY_KEY));
    Certified issued =
        Authority.of(Files.readString(tls().authority()), key, new SecureRandom())
            .node(
                self.id(),
                List.of(self.host()),
                now.minus(CERTIFICATE_VALIDITY),
                CERTIFICATE_VALIDITY.multipliedBy(2));
    write("node-key.pem", ByteString.copyFromUtf8(issued.keyPem()));
    write("node.pem", ByteString.copyFromUtf8(issued.certificatePem()));
  }

  public PeerTls tls() {
    return new PeerTls(file("node.pem"), file("node-key.pem"), file("authority.pem"));
  }

  /** When the current certificate was issued. */
  public Instant certificateIssued() {
    return Validity.end(tls().certificate()).minus(CERTIFICATE_VALIDITY);
  }

  /** The local copy of the shared keys; empty on a founder that reads them from its own file. */
  public String shared() throws IOException {
    return Files.exists(file(SHARED)) ? Files.readString(file(SHARED)) : "";
  }

  /** Replaces the local copy of the shared keys; empty YAML removes it. */
  public void writeShared(SharedConfiguration shared) throws IOException {
    writeFiles(shared);
    if (shared.getYaml().isEmpty()) {
      Files.deleteIfExists(file(SHARED));
    } else {
      write(SHARED, shared.getYamlBytes());
    }
  }

  /** Adds the files that a configuration names. Their paths differ from those of other content. */
  void writeFiles(SharedConfiguration shared) throws IOException {
    for (var named : shared.getFilesMap().entrySet()) {
      if (!Path.of(named.getKey()).normalize().startsWith(SharedKeys.FILES)) {
        throw new IOException("the inherited file " + named.getKey() + " has an invalid path");
      }
      write(named.getKey(), named.getValue());
    }
  }

  /** The shared configuration that this member has last published or applied; null if unknown. */
  public @Nullable AppliedConfiguration applied() throws IOException {
    if (Files.exists(file(APPLIED))) {
      try {
        var stored = AppliedConfiguration.parseFrom(Files.readAllBytes(file(APPLIED)));
        return stored.equals(AppliedConfiguration.getDefaultInstance()) ? null : stored;
      } catch (InvalidProtocolBufferException damaged) {
        return null; // the member then follows the log
      }
    }
    return shared().isEmpty() && Files.exists(file(PUBLISHED))
        ? AppliedConfiguration.newBuilder()
            .setHash(ByteString.copyFrom(Files.readAllBytes(file(PUBLISHED))))
            .build()
        : null;
  }

  public void writeApplied(AppliedConfiguration applied) throws IOException {
    write(APPLIED, applied.toByteString());
  }

  /** Replaces a file durably. */
  public void write(String name, ByteString content) throws IOException {
    Path folder = file("");
    if (!Files.exists(folder)) {
      Platform.createPrivateFolder(folder);
      DurableFile.syncFolder(data);
    }
    Files.createDirectories(file(name).getParent());
    DurableFile.write(file(name), content.asReadOnlyByteBuffer());
  }
}
