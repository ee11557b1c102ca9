package org.mesohub.format;

/**
 * A parser that is fed bytes as they arrive, in pieces of any size, and hands rows to its {@link
 * RowSink} as soon as a batch is full. Not thread-safe: one caller at a time. After an exception
 * the reader is dead: it must not be fed again and gives nothing more. Exceptions of the sink pass
 * through.
 */
public interface FormatReader {
  /**
   * Takes the next bytes; the array may be reused after the call.
   *
   * @throws FormatException when the input as a whole cannot be read
   */
  void feed(byte[] buf, int off, int len);

  /**
   * Says that the input has ended; hands over what is left.
   *
   * @throws FormatException when the input ended too early or was empty
   */
  void finish();

  /** The name of the detected format, such as {@code mesowest}; empty before it is known. */
  String format();

  /**
   * Releases the temporary files and native memory of an input that is abandoned; without this call
   * the garbage collector does. Not needed after {@link #finish} or an exception. May be repeated,
   * but not while another method runs.
   */
  default void close() {}
}
