package org.mesohub.node.released;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import org.mesohub.node.NodeFixture;
import org.mesohub.node.RecoveryRig.Ran;

/** A build of the program: this one, or a released jar. It runs one node at a time. */
interface Release {

  /** What is done with a running node. */
  interface Visit<T> {
    T at(NodeFixture node) throws IOException;
  }

  /** Starts a node on a data folder with a stopped clock, visits it, and stops it gracefully. */
  <T> T withNode(Path data, Instant now, Visit<T> visit) throws IOException;

  /** Runs a command against a node. */
  Ran run(NodeFixture node, String... arguments) throws IOException;
}
