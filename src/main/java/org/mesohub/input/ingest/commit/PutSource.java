package org.mesohub.input.ingest.commit;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.PutOptions;
import org.mesohub.format.ReadMeanings;
import org.mesohub.observation.Meanings;
import org.mesohub.storage.segment.Origin;
import org.mesohub.storage.segment.SourceRepeats.Undoes;

/**
 * Who says the rows of a put, and how they were read.
 *
 * @param byRow gives each row its meanings; null if the origin has those of all
 */
public record PutSource(
    Origin origin, @Nullable Supplier<ReadMeanings.Lookup> byRow, Undoes undoes) {
  public static PutSource of(PutOptions options) {
    ReadMeanings meanings = options.meanings();
    return new PutSource(
        Origin.local(options.source(), options.licence()).with(meanings.common()),
        meanings.byRow(),
        undoes(options));
  }

  private static Undoes undoes(PutOptions options) {
    if (options.hints().settings().replace()) {
      return Undoes.READINGS;
    }
    return options.keepsDeletions() ? Undoes.NOTHING : Undoes.DELETIONS;
  }

  /** Of rows that were all read alike, and may undo deletions. */
  public static PutSource of(Origin origin) {
    return new PutSource(origin, null, Undoes.DELETIONS);
  }

  /** As release 0.5.0 stored the same rows. */
  PutSource withoutMeanings() {
    return new PutSource(origin.with(Meanings.NONE), null, undoes);
  }
}
