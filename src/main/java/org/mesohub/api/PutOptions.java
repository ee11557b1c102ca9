package org.mesohub.api;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.ZoneId;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.ReadSettings;

/**
 * How a put is to be taken.
 *
 * @param token makes the put repeatable; null for none
 * @param source what to call the source; at most 256 UTF-8 bytes
 * @param licence licence of the rows; at most 256 UTF-8 bytes
 * @param defaultNetwork network of rows that name none; empty for the format's default
 * @param format format name; empty to detect by content
 * @param dryRun read and compare everything, store nothing
 * @param principal who puts
 * @param hints what the client says of the input that the input does not say itself
 * @param passedOn whether another cluster passes it on that has no room: it goes no further
 * @param scope the networks that the put may change
 */
public record PutOptions(
    @Nullable Token token,
    String source,
    String licence,
    String defaultNetwork,
    String format,
    boolean dryRun,
    String principal,
    Hints hints,
    boolean passedOn,
    NetworkScope scope) {
  /**
   * What some formats leave open.
   *
   * @param aboutMicros an instant near the observations; null when not told
   * @param zone zone of times that name none; null when not told
   * @param mapping what the columns of a table mean; empty for none
   * @param settings the client's other settings for reading the input
   */
  public record Hints(
      @Nullable Long aboutMicros, @Nullable ZoneId zone, String mapping, ReadSettings settings) {
    public static final Hints NONE = new Hints(null, null, "");

    /** Without further settings. */
    public Hints(@Nullable Long aboutMicros, @Nullable ZoneId zone, String mapping) {
      this(aboutMicros, zone, mapping, ReadSettings.NONE);
    }
  }

  /** For any network. */
  public PutOptions(
      @Nullable Token token,
      String source,
      String licence,
      String defaultNetwork,
      String format,
      boolean dryRun,
      String principal,
      Hints hints,
      boolean passedOn) {
    this(
        token,
        source,
        licence,
        defaultNetwork,
        format,
        dryRun,
        principal,
        hints,
        passedOn,
        NetworkScope.ALL);
  }

  /** Of a client. */
  public PutOptions(
      @Nullable Token token,
      String source,
      String licence,
      String defaultNetwork,
      String format,
      boolean dryRun,
      String principal,
      Hints hints) {
    this(token, source, licence, defaultNetwork, format, dryRun, principal, hints, false);
  }

  /** Without hints. */
  public PutOptions(
      @Nullable Token token,
      String source,
      String licence,
      String defaultNetwork,
      String format,
      boolean dryRun,
      String principal) {
    this(token, source, licence, defaultNetwork, format, dryRun, principal, Hints.NONE);
  }

  /**
   * Token of a put.
   *
   * @param client client name, 1 to 64 UTF-8 bytes
   * @param sequence ascending within the client, at least 0
   */
  public record Token(String client, long sequence) {
    /** The same in a principal's own namespace, where it cannot expire the tokens of others. */
    public Token ofPrincipal(String principal) {
      return new Token(
          UUID.nameUUIDFromBytes((principal + " " + client).getBytes(UTF_8)).toString(), sequence);
    }
  }

  /** No token, source not named. */
  public static PutOptions plain(String principal) {
    return new PutOptions(null, "", "", "", "", false, principal);
  }

  /** The same, failing as FORBIDDEN if the input has a network outside the scope. */
  public PutOptions within(NetworkScope other) {
    return new PutOptions(
        token == null ? null : token.ofPrincipal(principal),
        source,
        licence,
        defaultNetwork,
        format,
        dryRun,
        principal,
        hints,
        passedOn,
        other);
  }
}
