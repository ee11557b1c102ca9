package org.mesohub.input.ingest.commit;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.PutOptions;
import org.mesohub.format.ReadMeanings;
import org.mesohub.format.source.influx.LineProtocolReader;
import org.mesohub.observation.Meanings;
import org.mesohub.storage.segment.Origin;
import org.mesohub.storage.segment.SourceRepeats.Undoes;

/**
 * Who says the rows of a put, and how they were read.
 *
 * @param byRow gives each row its meanings; null if the origin has those of all
 * @param mayHaveHeld whether its format is any but that in which senders of changes write
 */
public record PutSource(
    Origin origin,
    @Nullable Supplier<ReadMeanings.Lookup> byRow,
    Undoes undoes,
    boolean mayHaveHeld) {
  public static PutSource of(PutInfo put) {
    PutOptions options = put.options();
    ReadMeanings meanings = options.meanings();
    return new PutSource(
        Origin.local(options.source(), options.licence()).with(meanings.common()),
        meanings.byRow(),
        undoes(options),
        !put.format().equals(LineProtocolReader.FORMAT));
  }

  private static Undoes undoes(PutOptions options) {
    if (options.hints().settings().replace()) {
      return Undoes.READINGS;
    }
    return options.keepsDeletions() ? Undoes.NOTHING : Undoes.DELETIONS;
  }

  /** Of rows that were all read alike, and may undo deletions. */
  public static PutSource of(Origin origin) {
    return new PutSource(origin, null, Undoes.DELETIONS, false);
  }

  /** As release 0.5.0 stored the same rows. */
  PutSource withoutMeanings() {
    return new PutSource(origin.with(Meanings.NONE), null, undoes, mayHaveHeld);
  }
}
