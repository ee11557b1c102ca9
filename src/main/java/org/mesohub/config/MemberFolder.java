package org.mesohub.config;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.mesohub.Internal;
import org.mesohub.catalog.Rosters;
import org.mesohub.cluster.RosterFile;
import org.mesohub.disk.DurableFile;
import org.mesohub.hash.Sha256;
import org.mesohub.placement.Member;
import org.mesohub.placement.Members;
import org.mesohub.placement.Roster;
import org.mesohub.proto.internal.v1.MemberRecord;
import org.mesohub.proto.internal.v1.SharedConfiguration;
import org.mesohub.tls.Authority;
import org.mesohub.tls.Certified;
import org.mesohub.tls.PeerTls;

/**
 * The private folder {@code member} of a node that has invited members or joined by an invitation.
 * The methods block.
 */
@Internal(shared = true)
public record MemberFolder(Path data) {
  /** The key of the certificate authority, beside its certificate. */
  public static final String AUTHORITY_KEY = "authority-key.pem";

  public static final Duration CERTIFICATE_VALIDITY = Duration.ofDays(90);

  static final String SHARED = "shared.yaml";
  private static final String RECORD = "record";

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

  /** The inherited keys, without their files; empty on the node that has founded the cluster. */
  public SharedConfiguration shared() throws IOException {
    var shared = SharedConfiguration.newBuilder();
    if (Files.exists(file(SHARED))) {
      shared
          .setChangedMs(Files.getLastModifiedTime(file(SHARED)).toMillis())
          .setYaml(Files.readString(file(SHARED)));
    }
    return shared.build();
  }

  /** Since when the founding member's own file has had these shared keys, in epoch milliseconds. */
  public long unchangedSince(String yaml) throws IOException {
    Path file = file("published");
    byte[] hash = Sha256.of(yaml);
    long former = file.toFile().lastModified();
    if (former == 0 || !Arrays.equals(hash, Files.readAllBytes(file))) {
      write("published", ByteString.copyFrom(hash));
      Files.setLastModifiedTime(
          file, FileTime.fromMillis(Math.max(former + 1_000, System.currentTimeMillis())));
    }
    return file.toFile().lastModified();
  }

  public void writeShared(SharedConfiguration shared) throws IOException {
    for (var named : shared.getFilesMap().entrySet()) {
      if (!Path.of(named.getKey()).normalize().startsWith(SharedKeys.FILES)) {
        throw new IOException("the inherited file " + named.getKey() + " has an invalid path");
      }
      write(named.getKey(), named.getValue());
    }
    write(SHARED, shared.getYamlBytes());
    Files.setLastModifiedTime(file(SHARED), FileTime.fromMillis(shared.getChangedMs()));
  }

  /** Replaces a file durably. */
  public void write(String name, ByteString content) throws IOException {
    Path folder = file("");
    if (!Files.exists(folder)) {
      Files.createDirectories(
          folder,
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
      DurableFile.syncFolder(data);
    }
    Files.createDirectories(file(name).getParent());
    DurableFile.write(file(name), content.asReadOnlyByteBuffer());
  }
}
