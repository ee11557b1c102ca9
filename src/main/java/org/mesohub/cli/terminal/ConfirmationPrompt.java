package org.mesohub.cli.terminal;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.mesohub.cli.Console;
import org.mesohub.format.ControlCodes;

/** A yes-or-no prompt on the terminal. */
public final class ConfirmationPrompt {
  private ConfirmationPrompt() {}

  /** Whether the answer is yes; no answer means no. */
  public static boolean ask(Console console, String question) {
    return line(console, "mesohub: " + question + " [y/N] ").orElse("").matches("(?i)y|yes");
  }

  /** Reads one line, and nothing that is typed ahead; empty at the end of input. */
  public static Optional<String> line(Console console, String prompt) {
    console.err().print(ControlCodes.inText(prompt));
    console.err().flush();
    var line = new ByteArrayOutputStream();
    try {
      int next = console.in().read();
      if (next < 0) {
        console.err().println(); // the question's line has no end of its own then
        return Optional.empty();
      }
      for (; next >= 0 && next != '\n'; next = console.in().read()) {
        line.write(next);
      }
      return Optional.of(line.toString(StandardCharsets.UTF_8).strip());
    } catch (IOException e) {
      return Optional.empty();
    }
  }
}
