package org.mesohub.cli.export.dataset;

/** An export cannot go on; the message is for the user. */
public final class ExportException extends RuntimeException {
  private static final long serialVersionUID = 1;

  public ExportException(String message) {
    super(message);
  }
}
