package org.mesohub.observation.notice;

/**
 * The next step after a notice, worded for each {@link Audience}. A wording may have the
 * placeholders of a {@link Code}'s pattern, and is empty where the reader can do nothing.
 */
public record Remedy(String command, String url, String page) {
  public static final Remedy NONE = everywhere("");

  public static Remedy everywhere(String wording) {
    return new Remedy(wording, wording, wording);
  }

  /** A remedy that takes a command, unless the pages have a control for it. */
  public static Remedy of(String command, String page) {
    return new Remedy(command, command, page);
  }

  public String wording(Audience audience) {
    return switch (audience) {
      case COMMAND -> command;
      case URL -> url;
      case PAGE -> page;
    };
  }
}
