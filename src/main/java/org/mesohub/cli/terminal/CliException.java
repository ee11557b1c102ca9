package org.mesohub.cli.terminal;

import org.mesohub.api.config.ConfigException;

/** Ends a command with a message for people and an exit code. */
public final class CliException extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final int exitCode;

  public CliException(int exitCode, String message) {
    super(message);
    this.exitCode = exitCode;
  }

  public static CliException usage(String message) {
    return new CliException(ExitCode.USAGE, message);
  }

  public static CliException refused(String message) {
    return new CliException(ExitCode.REFUSED, message);
  }

  public int exitCode() {
    return exitCode;
  }

  /** Restores the thread's interrupt flag, and returns the failure that ends the command. */
  public static CliException interrupted() {
    Thread.currentThread().interrupt();
    return new CliException(ExitCode.INTERRUPTED, "interrupted");
  }

  /** A usage error with a line for each problem of a configuration. */
  public static CliException of(ConfigException e) {
    return usage(String.valueOf(e.getMessage()).replace("\n", "\nmesohub: "));
  }
}
