package org.mesohub.ingest.commit;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.PutOptions;
import org.mesohub.format.ReadMeanings;
import org.mesohub.observation.Meanings;
import org.mesohub.segment.Origin;

/**
 * Who says the rows of a put, and how they were read.
 *
 * @param byRow gives each row its meanings; null if the origin has those of all
 * @param keepsDeletions whether deleted rows stay deleted where the source repeats them
 */
public record PutSource(
    Origin origin, @Nullable Supplier<ReadMeanings.Lookup> byRow, boolean keepsDeletions) {
  public static PutSource of(PutOptions options) {
    ReadMeanings meanings = options.meanings();
    return new PutSource(
        Origin.local(options.source(), options.licence()).with(meanings.common()),
        meanings.byRow(),
        options.keepsDeletions());
  }

  /** Of rows that were all read alike, and may undo deletions. */
  public static PutSource of(Origin origin) {
    return new PutSource(origin, null, false);
  }

  /** As release 0.5.0 stored the same rows. */
  PutSource withoutMeanings() {
    return new PutSource(origin.with(Meanings.NONE), null, keepsDeletions);
  }
}
