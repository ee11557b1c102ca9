package org.mesohub.cli;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sun.misc.Signal;
import sun.misc.SignalHandler;

/** Runs an action on SIGHUP, and on SIGUSR1, which also arrives under {@code nohup}. */
final class ReloadSignal {
  private static final Logger LOG = LoggerFactory.getLogger(ReloadSignal.class);

  private ReloadSignal() {}

  /** The action runs on a thread of its own each time. */
  static void install(Runnable action) {
    try {
      Signal.handle(new Signal("USR1"), signal -> action.run());
      // The JVM does not install a handler for a shutdown signal that its parent has ignored.
      if (SignalHandler.SIG_IGN.equals(Signal.handle(new Signal("HUP"), signal -> action.run()))) {
        LOG.info("SIGHUP is ignored, as under nohup; send SIGUSR1 to reload the configuration");
      }
    } catch (IllegalArgumentException e) {
      LOG.info("SIGHUP is not available ({}); restart the node to apply changes", e.getMessage());
    }
  }
}
