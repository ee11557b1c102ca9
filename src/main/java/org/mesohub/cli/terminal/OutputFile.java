package org.mesohub.cli.terminal;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.AtomicMoveNotSupportedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import org.jspecify.annotations.Nullable;
import org.mesohub.cli.Console;

/**
 * A result file that appears under its name only when complete: written beside it as {@code
 * NAME.part-…}, renamed by {@link #commit}, removed otherwise, also when the process is
 * interrupted. A device or a pipe takes what comes at once, and stays what it is.
 */
public final class OutputFile implements AutoCloseable {
  private final Path target;
  private final @Nullable Path part;
  private final OutputStream out;
  private final Thread onExit;
  private boolean committed;

  /** Writes a result. */
  public interface Content<T> {
    T write(OutputStream out) throws IOException;
  }

  /**
   * @param part null: the target itself is written to
   */
  private OutputFile(Path target, @Nullable Path part, OutputStream out) {
    this.target = target;
    this.part = part;
    this.out = out;
    this.onExit = new Thread(this::discard, "discard-part");
    Runtime.getRuntime().addShutdownHook(onExit);
  }

  /**
   * @throws CliException when nothing can be written there
   */
  public static OutputFile create(Path target) {
    if (Files.isDirectory(target)) {
      throw CliException.usage("-o " + target + ": is a folder; expected a file name");
    }
    try {
      boolean exists = Files.exists(target);
      if (exists && !Files.isRegularFile(target)) {
        return new OutputFile(target, null, Files.newOutputStream(target));
      }
      Path file = exists ? target.toRealPath() : target; // a link goes on to lead there
      Path part =
          file.resolveSibling(file.getFileName() + ".part-" + ProcessHandle.current().pid());
      return new OutputFile(file, part, Files.newOutputStream(part));
    } catch (IOException e) {
      throw CliException.usage("-o " + target + ": cannot be written: " + e);
    }
  }

  /** Writes a result to a file, or to standard output if {@code target} is null. */
  public static <T> T write(Console console, @Nullable Path target, Content<T> content) {
    if (target == null) {
      try {
        return content.write(console.out());
      } catch (IOException e) {
        throw Console.notWritten(e);
      }
    }
    try (OutputFile file = create(target)) {
      T result = content.write(file.stream());
      file.commit();
      return result;
    } catch (IOException e) {
      throw new CliException(ExitCode.PARTIAL, "-o " + target + ": cannot be written: " + e);
    }
  }

  public OutputStream stream() {
    return out;
  }

  /** Gives the file its name, replacing what was there. */
  public void commit() throws IOException {
    out.close();
    if (part != null) {
      try {
        Files.move(part, target, StandardCopyOption.ATOMIC_MOVE);
      } catch (AtomicMoveNotSupportedException e) {
        Files.move(part, target, StandardCopyOption.REPLACE_EXISTING);
      }
    }
    committed = true;
  }

  private void discard() {
    try {
      if (part != null) {
        Files.deleteIfExists(part);
      }
    } catch (IOException e) {
      // The name says that it is a part; there is nobody left to tell.
    }
  }

  @Override
  public void close() throws IOException {
    try {
      Runtime.getRuntime().removeShutdownHook(onExit);
    } catch (IllegalStateException e) {
      // The process is ending: the hook does the rest.
    }
    if (!committed) {
      out.close();
      discard();
    }
  }
}
