package org.mesohub.cli;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.ByteBuffer;
import java.nio.channels.Pipe;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.mesohub.Internal;
import org.mesohub.cli.terminal.CliException;
import org.mesohub.cli.terminal.ExitCode;
import org.mesohub.format.ControlCodes;

/**
 * Where a command reads and writes.
 *
 * @param out raw standard output; a write fails when the reader has gone
 * @param outTerminal whether a person reads standard output
 * @param errTerminal whether a person reads standard error
 * @param environment variables
 */
public record Console(
    InputStream in,
    OutputStream out,
    PrintStream err,
    boolean inTerminal,
    boolean outTerminal,
    boolean errTerminal,
    Map<String, String> environment) {

  /** The console of this process. */
  public static Console system() {
    return new Console(
        System.in,
        new FileOutputStream(FileDescriptor.out),
        System.err,
        isTerminal(0),
        isTerminal(1),
        isTerminal(2),
        System.getenv());
  }

  /** Java tells only about input and output together; Linux tells about each. */
  private static boolean isTerminal(int descriptor) {
    Path link = Path.of("/proc/self/fd/" + descriptor);
    try {
      String target = Files.readSymbolicLink(link).toString();
      return target.startsWith("/dev/pts/")
          || target.startsWith("/dev/tty")
          || target.equals("/dev/console");
    } catch (IOException | UnsupportedOperationException e) {
      return System.console() != null;
    }
  }

  /** This console for commands: no control code reaches a terminal through standard output. */
  Console escaping() {
    return outTerminal
        ? new Console(
            in, ControlCodes.escaping(out), err, inTerminal, true, errTerminal, environment)
        : this;
  }

  /** Writes a line to standard output. */
  @Internal
  public void line(String text) {
    print(text + "\n");
  }

  /** Writes text to standard output. */
  @Internal
  public void print(String text) {
    write(text.getBytes(StandardCharsets.UTF_8));
  }

  @Internal
  public void write(byte[] bytes) {
    try {
      out.write(bytes);
    } catch (IOException e) {
      throw notWritten(e);
    }
  }

  /**
   * Writes a line on something that is done. What goes on after it does so whether or not anybody
   * reads.
   */
  @Internal
  public void report(String text) {
    try {
      out.write((text + "\n").getBytes(StandardCharsets.UTF_8));
    } catch (IOException e) {
      // The exit code tells of the work.
    }
  }

  /** What ends a command whose standard output takes no more. */
  @Internal
  public static RuntimeException notWritten(IOException failure) {
    String said = String.valueOf(failure.getMessage());
    return said.contains("Broken pipe") || said.equals(ofBrokenPipe())
        ? new BrokenPipe(failure)
        : new CliException(
            ExitCode.PARTIAL, "INCOMPLETE: standard output cannot be written: " + said);
  }

  /** What the operating system says of a pipe that nobody reads, in the language of the user. */
  private static String ofBrokenPipe() {
    try {
      Pipe pipe = Pipe.open();
      pipe.source().close();
      try (Pipe.SinkChannel sink = pipe.sink()) {
        sink.write(ByteBuffer.allocate(1));
      }
      return "";
    } catch (IOException e) {
      return String.valueOf(e.getMessage());
    }
  }

  /** Writes a message for people to standard error. */
  @Internal
  public void message(String text) {
    err.println("mesohub: " + ControlCodes.inText(text));
    err.flush();
  }

  /** Nobody reads standard output any more: the command ends without a word. */
  static final class BrokenPipe extends RuntimeException {
    private static final long serialVersionUID = 1;

    BrokenPipe(IOException cause) {
      super(cause);
    }
  }
}
