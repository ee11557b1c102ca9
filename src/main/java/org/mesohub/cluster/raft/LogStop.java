package org.mesohub.cluster.raft;

import java.io.IOException;
import java.io.SyncFailedException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A log failure: the reason why the log has stopped participating in Raft until it is reopened.
 *
 * @param why the message for the operator
 */
public record LogStop(Kind kind, String why) {
  private static final String NO_SPACE_MESSAGE = "No space left on device";

  /** The kind of failure, which determines the remedy. */
  public enum Kind {
    /** The disk is full, over a limit or read-only; reopen the log once it is writable. */
    NO_ROOM,
    /** Other members, Ratis or an exhausted resource stopped the log; reopen it. */
    SHUT_DOWN,
    /** The failure needs an operator. */
    OTHER,
    /** A read, write or sync has failed, so the page cache may hold what the disk lacks. */
    DISK_FAILED
  }

  /**
   * OS messages for a write that had no effect and may succeed later. {@link
   * #localizedNoSpaceMessage} covers a full disk in other locales.
   */
  private static final List<String> TRANSIENT_WRITE_ERRORS =
      List.of(NO_SPACE_MESSAGE, "Disk quota exceeded", "File too large", "Read-only file system");

  /** OS messages for a temporarily exhausted resource. */
  private static final List<String> RESOURCE_ERRORS =
      List.of("Too many open files", "Cannot allocate memory", "unable to create native thread");

  /** Their subclasses have other causes, such as permissions or a closed channel. */
  private static final Set<Class<?>> DISK_ERRORS =
      Set.of(IOException.class, SyncFailedException.class, FileSystemException.class);

  /**
   * Classifies a failure by the messages of its causes. Any other error of the operating system,
   * such as a failed sync, is {@link Kind#DISK_FAILED}, and the rest is {@link Kind#OTHER}.
   */
  public static LogStop of(String why, @Nullable Throwable cause) {
    String noSpace = cause == null ? NO_SPACE_MESSAGE : localizedNoSpaceMessage();
    for (Throwable t = cause; t != null; t = t.getCause()) {
      String message = String.valueOf(t.getMessage());
      if (message.contains(noSpace)
          || TRANSIENT_WRITE_ERRORS.stream().anyMatch(message::contains)) {
        return new LogStop(Kind.NO_ROOM, why);
      }
      if (RESOURCE_ERRORS.stream().anyMatch(message::contains)) {
        return new LogStop(Kind.SHUT_DOWN, why);
      }
      if (t.getCause() == null && DISK_ERRORS.contains(t.getClass())) {
        return new LogStop(
            Kind.DISK_FAILED,
            why + ": check its disk, and reboot the machine before the node is started again");
      }
    }
    return new LogStop(Kind.OTHER, why);
  }

  /** Obtains the ENOSPC message of the current locale by writing to {@code /dev/full}. */
  private static String localizedNoSpaceMessage() {
    try (FileChannel full = FileChannel.open(Path.of("/dev/full"), StandardOpenOption.WRITE)) {
      full.write(ByteBuffer.allocate(1));
    } catch (FileSystemException e) {
      return NO_SPACE_MESSAGE; // not Linux, or the device is missing
    } catch (IOException e) {
      return Objects.requireNonNullElse(e.getMessage(), NO_SPACE_MESSAGE);
    }
    return NO_SPACE_MESSAGE;
  }
}
