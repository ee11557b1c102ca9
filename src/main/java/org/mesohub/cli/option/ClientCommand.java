package org.mesohub.cli.option;

import java.util.concurrent.Callable;
import org.mesohub.cli.Console;
import picocli.CommandLine.Mixin;

/** A command that calls a node, and returns its exit code. */
public abstract class ClientCommand implements Callable<Integer> {
  protected final Console console;

  @Mixin public ConnectionOptions connection = new ConnectionOptions();

  protected ClientCommand(Console console) {
    this.console = console;
  }
}
