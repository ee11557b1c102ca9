package org.mesohub.format;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.mesohub.Internal;
import org.mesohub.format.profile.Profiles;

/**
 * How a reader cuts and completes what it reads.
 *
 * @param batchRowsMax most rows in a batch, 1 or more
 * @param defaultNetwork network of rows that name none
 * @param unpackedBytesMax most bytes that compressed input may unpack to
 * @param known what earlier readers learned of stations, with the same default network; for one
 *     reader at a time; null: nothing
 * @param hints what the sender says of the file
 * @param temporary folder for files that must be there whole before they are read; null: the
 *     system's
 * @param profiles the producers' formats that are recognized
 * @param answers what has been answered, and what happens to open questions
 */
public record ReaderOptions(
    int batchRowsMax,
    String defaultNetwork,
    long unpackedBytesMax,
    @Nullable KnownStations known,
    SourceHints hints,
    @Nullable Path temporary,
    Profiles profiles,
    Answers answers) {
  /** Rows of a batch unless told otherwise: as many as a chunk holds. */
  public static final int BATCH_ROWS_DEFAULT = 65_536;

  /** Network of rows that name none unless told otherwise. */
  public static final String NETWORK_DEFAULT = "default";

  public static final ReaderOptions DEFAULTS =
      new ReaderOptions(BATCH_ROWS_DEFAULT, NETWORK_DEFAULT);

  @Internal
  public ReaderOptions {
    if (batchRowsMax < 1) {
      throw new IllegalArgumentException("batchRowsMax must be 1 or more, not " + batchRowsMax);
    }
    if (known != null && !known.defaultNetwork().equals(defaultNetwork)) {
      throw new IllegalArgumentException(
          "stations known for the default network "
              + known.defaultNetwork()
              + " are of no use for "
              + defaultNetwork);
    }
  }

  /** With the shipped profiles. */
  public ReaderOptions(
      int batchRowsMax,
      String defaultNetwork,
      long unpackedBytesMax,
      @Nullable KnownStations known,
      SourceHints hints,
      @Nullable Path temporary) {
    this(
        batchRowsMax,
        defaultNetwork,
        unpackedBytesMax,
        known,
        hints,
        temporary,
        Profiles.SHIPPED,
        Answers.NONE);
  }

  /** Without a limit on what compressed input unpacks to. */
  public ReaderOptions(int batchRowsMax, String defaultNetwork) {
    this(batchRowsMax, defaultNetwork, Long.MAX_VALUE);
  }

  /** Of a reader that knows no stations yet. */
  public ReaderOptions(int batchRowsMax, String defaultNetwork, long unpackedBytesMax) {
    this(batchRowsMax, defaultNetwork, unpackedBytesMax, null, SourceHints.NONE, null);
  }

  public ReaderOptions withKnown(KnownStations stations) {
    return new ReaderOptions(
        batchRowsMax,
        defaultNetwork,
        unpackedBytesMax,
        stations,
        hints,
        temporary,
        profiles,
        answers);
  }

  public ReaderOptions withHints(SourceHints told) {
    return new ReaderOptions(
        batchRowsMax, defaultNetwork, unpackedBytesMax, known, told, temporary, profiles, answers);
  }

  public ReaderOptions withTemporary(Path folder) {
    return new ReaderOptions(
        batchRowsMax, defaultNetwork, unpackedBytesMax, known, hints, folder, profiles, answers);
  }

  public ReaderOptions withProfiles(Profiles others) {
    return new ReaderOptions(
        batchRowsMax, defaultNetwork, unpackedBytesMax, known, hints, temporary, others, answers);
  }

  public ReaderOptions withAnswers(Answers others) {
    return new ReaderOptions(
        batchRowsMax, defaultNetwork, unpackedBytesMax, known, hints, temporary, profiles, others);
  }

  /** What a reader starts from. */
  @Internal
  public KnownStations stations() {
    return known == null ? KnownStations.once(defaultNetwork) : known;
  }

  public ReaderOptions withDefaultNetwork(String network) {
    return new ReaderOptions(
        batchRowsMax, network, unpackedBytesMax, null, hints, temporary, profiles, answers);
  }
}
