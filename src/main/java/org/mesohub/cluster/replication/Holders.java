package org.mesohub.cluster.replication;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.mesohub.storage.placement.Member;

/** A live view of the members that store chunk replicas. Thread-safe. */
public interface Holders {
  /** The members that should hold replicas: the voters that are not leaving. */
  Collection<Member> all();

  /** The holders that accept new chunks: full ones are excluded, temporarily down ones are not. */
  Collection<Member> taking();

  /** Whether a member has responded recently; a put must not rely on one that has not. */
  boolean answers(Member member);

  /** Explains why fewer than a quorum of members have free space; empty if enough do. */
  default Optional<String> shortage(int quorum) {
    List<String> taking = taking().stream().map(Member::id).toList();
    return taking.size() >= quorum
        ? Optional.empty()
        : Optional.of("only %s accept new chunks, %d are required".formatted(taking, quorum));
  }
}
