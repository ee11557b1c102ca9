package org.mesohub.api;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.mesohub.api.NetworkScope.ALL;

import java.time.ZoneId;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.mesohub.Internal;
import org.mesohub.format.ReadMeanings;
import org.mesohub.format.ReadSettings;

/**
 * The options of a put. Create them with {@link #builder}: new components get no public
 * constructor.
 *
 * @param token makes the put idempotent; null for none
 * @param source name of the source; at most 256 UTF-8 bytes
 * @param licence licence of the rows; at most 256 UTF-8 bytes
 * @param defaultNetwork network of rows that name none; empty for the format's default
 * @param format format name; empty to detect by content
 * @param dryRun read and compare everything, store nothing
 * @param principal the authenticated caller
 * @param hints facts about the input that the client supplies
 * @param passedOn whether a full cluster redirected the put here; it is not redirected again
 * @param scope the networks that the put may change
 * @param caller the {@link Caller#name} whose quotas the put counts towards; empty for the
 *     principal's
 * @param preview whether a dry run returns a {@link PutPreview}, also of input that it cannot read
 * @param series the series that the put belongs to; null for none
 * @param ownerCheck throws for a qualified network that must not be written here; null for none
 * @param answering how the questions about the input are treated
 * @param keepOtherNetworks whether a replacement is limited to the networks of the input
 * @param keepsDeletions whether deleted rows stay deleted where the source repeats them
 * @param keepsAttributes whether the attributes of a station list are left out
 * @param meanings how the rows were read, once that is known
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
    NetworkScope scope,
    String caller,
    boolean preview,
    @Nullable Series series,
    @Nullable Consumer<String> ownerCheck,
    Answering answering,
    boolean keepOtherNetworks,
    boolean keepsDeletions,
    boolean keepsAttributes,
    ReadMeanings meanings) {
  @Internal
  public PutOptions {}

  /**
   * Identifies puts of files that take effect in the order in which they are opened, and may share
   * commits. After one has failed or was cancelled, the later ones store nothing. Await {@link
   * PutSession#announce} before the input of each. Open a put before finishing the previous one, or
   * that one does not wait to share its commit.
   */
  public static final class Series {}

  /**
   * Facts that some formats do not state.
   *
   * @param aboutMicros an instant near the observations; null if not given
   * @param zone zone of times that name none; null if not given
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

  /**
   * Token of a put.
   *
   * @param client client name, 1 to 64 UTF-8 bytes
   * @param sequence ascending within the client, at least 0
   */
  public record Token(String client, long sequence) {
    /** Returns this token in a principal's namespace, where it cannot expire those of others. */
    public Token ofPrincipal(String principal) {
      return new Token(
          UUID.nameUUIDFromBytes((principal + " " + client).getBytes(UTF_8)).toString(), sequence);
    }
  }

  /** Starts the options of a client's put to any network, without a token, source name or hints. */
  public static Builder builder(String principal) {
    return new Builder(principal);
  }

  /** Returns the options that {@link #builder} starts with. */
  public static PutOptions plain(String principal) {
    return builder(principal).build();
  }

  /** Starts a copy of these options. */
  public Builder toBuilder() {
    return builder(principal)
        .token(token)
        .source(source)
        .licence(licence)
        .defaultNetwork(defaultNetwork)
        .format(format)
        .dryRun(dryRun)
        .hints(hints)
        .passedOn(passedOn)
        .scope(scope)
        .caller(caller)
        .preview(preview)
        .series(series)
        .ownerCheck(ownerCheck)
        .answering(answering)
        .keepsDeletions(keepsDeletions)
        .keepsAttributes(keepsAttributes)
        .meanings(meanings)
        .keepOtherNetworks(keepOtherNetworks);
  }

  /**
   * Returns a copy whose put fails as FORBIDDEN if the input has a network outside the scope. Its
   * token is in the principal's namespace.
   */
  public PutOptions within(NetworkScope other) {
    return toBuilder()
        .token(token == null ? null : token.ofPrincipal(principal))
        .scope(other)
        .build();
  }

  /** Sets the components of {@link PutOptions} by name. Not thread-safe. */
  public static final class Builder {
    private @Nullable Token token;
    private String source = "";
    private String licence = "";
    private String defaultNetwork = "";
    private String format = "";
    private boolean dryRun;
    private String principal;
    private Hints hints = Hints.NONE;
    private boolean passedOn;
    private NetworkScope scope = ALL;
    private String caller = "";
    private boolean preview;
    private @Nullable Series series;
    private @Nullable Consumer<String> ownerCheck;
    private Answering answering = Answering.DEFAULT;
    private boolean keepsDeletions;
    private boolean keepsAttributes;
    private ReadMeanings meanings = ReadMeanings.NONE;
    private boolean keepOtherNetworks;

    private Builder(String principal) {
      this.principal = principal;
    }

    public Builder token(@Nullable Token token) {
      this.token = token;
      return this;
    }

    public Builder source(String source) {
      this.source = source;
      return this;
    }

    public Builder licence(String licence) {
      this.licence = licence;
      return this;
    }

    public Builder defaultNetwork(String defaultNetwork) {
      this.defaultNetwork = defaultNetwork;
      return this;
    }

    public Builder format(String format) {
      this.format = format;
      return this;
    }

    public Builder dryRun(boolean dryRun) {
      this.dryRun = dryRun;
      return this;
    }

    public Builder principal(String principal) {
      this.principal = principal;
      return this;
    }

    public Builder hints(Hints hints) {
      this.hints = hints;
      return this;
    }

    public Builder passedOn(boolean passedOn) {
      this.passedOn = passedOn;
      return this;
    }

    public Builder scope(NetworkScope scope) {
      this.scope = scope;
      return this;
    }

    public Builder caller(String caller) {
      this.caller = caller;
      return this;
    }

    public Builder preview(boolean preview) {
      this.preview = preview;
      return this;
    }

    public Builder series(@Nullable Series series) {
      this.series = series;
      return this;
    }

    public Builder ownerCheck(@Nullable Consumer<String> check) {
      this.ownerCheck = check;
      return this;
    }

    public Builder keepsAttributes(boolean keeps) {
      this.keepsAttributes = keeps;
      return this;
    }

    public Builder keepsDeletions(boolean keeps) {
      this.keepsDeletions = keeps;
      return this;
    }

    public Builder meanings(ReadMeanings meanings) {
      this.meanings = meanings;
      return this;
    }

    public Builder answering(Answering answering) {
      this.answering = answering;
      return this;
    }

    public Builder keepOtherNetworks(boolean keep) {
      this.keepOtherNetworks = keep;
      return this;
    }

    public PutOptions build() {
      return new PutOptions(
          token,
          source,
          licence,
          defaultNetwork,
          format,
          dryRun,
          principal,
          hints,
          passedOn,
          scope,
          caller,
          preview,
          series,
          ownerCheck,
          answering,
          keepOtherNetworks,
          keepsDeletions,
          keepsAttributes,
          meanings);
    }
  }

  /**
   * A reference time as the field {@code about_us}, where 0 means none; its precision is
   * immaterial.
   */
  public static long aboutField(long micros) {
    return micros == 0 ? 1 : micros;
  }
}
