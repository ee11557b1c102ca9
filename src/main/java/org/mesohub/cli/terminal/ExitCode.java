package org.mesohub.cli.terminal;

/** The exit codes, which {@code mesohub --help} lists. */
public final class ExitCode {
  public static final int OK = 0;

  /** Some of it did not succeed: rejected rows under --strict, or some of several files. */
  public static final int PARTIAL = 1;

  public static final int USAGE = 2;

  /** No node there, or it cannot serve now; nothing happened. */
  public static final int UNAVAILABLE = 3;

  /** The node refused: invalid request, no right, token conflict; or it failed and said so. */
  public static final int REFUSED = 4;

  /** It is unknown whether it happened. */
  public static final int INDETERMINATE = 5;

  /** By SIGINT; what the JVM itself exits with. */
  public static final int INTERRUPTED = 130;

  /** Returned instead of an exit code when the process goes on by itself. */
  public static final int STILL_RUNNING = -1;

  private ExitCode() {}
}
