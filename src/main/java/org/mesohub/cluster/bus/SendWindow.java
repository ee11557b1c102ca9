package org.mesohub.cluster.bus;

/**
 * Limits the messages and bytes in flight to one peer. The bus itself queues without bound, so a
 * send beyond the window fails at once instead. Thread-safe.
 */
final class SendWindow {
  private final int messagesMax;
  private final long bytesMax;
  private int messages;
  private long bytes;

  SendWindow(int messagesMax, long bytesMax) {
    this.messagesMax = messagesMax;
    this.bytesMax = bytesMax;
  }

  synchronized boolean tryAcquire(int size) {
    if (messages >= messagesMax || bytes + size > bytesMax) {
      return false;
    }
    messages++;
    bytes += size;
    return true;
  }

  synchronized void release(int size) {
    messages--;
    bytes -= size;
    if (messages < 0 || bytes < 0) {
      throw new IllegalStateException("more credit released than acquired: " + this);
    }
  }

  synchronized int messages() {
    return messages;
  }

  @Override
  public synchronized String toString() {
    return "%d of %d messages, %d of %d bytes".formatted(messages, messagesMax, bytes, bytesMax);
  }
}
