package org.mesohub.grpc.wire;

import static org.mesohub.api.ApiException.invalid;

import java.util.Arrays;
import java.util.List;
import org.mesohub.proto.v1.SourceRuns;
import org.mesohub.storage.scan.AnswerSources.Source;
import org.mesohub.storage.scan.RowSources;

/** The sources of a batch's rows on the wire between clusters. */
public final class SourceRunsCodec {
  private SourceRunsCodec() {}

  /**
   * Encodes only the source sets in use, since others may belong to rows that a policy withholds.
   */
  static SourceRuns write(RowSources sources, int rows) {
    var message = SourceRuns.newBuilder();
    var positions = new int[sources.sets().size()];
    for (int start = 0, end; start < rows; start = end) {
      int set = sources.indexOf(start);
      end = sources.index() == null ? rows : start + 1;
      while (end < rows && sources.indexOf(end) == set) {
        end++;
      }
      if (positions[set] == 0) {
        SourceRuns.Set.Builder added = message.addSetsBuilder();
        for (Source source : sources.of(start)) {
          added
              .addSourcesBuilder()
              .setCluster(source.cluster())
              .setSource(source.source())
              .setLicence(source.licence());
        }
        positions[set] = message.getSetsCount();
      }
      message.addSet(positions[set] - 1).addRows(end - start);
    }
    return message.build();
  }

  /** Decodes the sources of a batch's rows. Fails as INVALID. */
  public static RowSources read(SourceRuns message, int rows) {
    BatchDecoder.length("batch.row_sources.rows", message.getRowsCount(), message.getSetCount());
    int[] index = message.getSetsCount() == 1 ? null : new int[rows];
    int at = 0;
    for (int run = 0; run < message.getSetCount(); run++) {
      int set = message.getSet(run);
      int length = message.getRows(run);
      if (set < 0 || set >= message.getSetsCount() || length < 0 || length > rows - at) {
        throw invalid("batch.row_sources: run " + run + " is outside of the sets or the rows");
      }
      if (index != null) {
        Arrays.fill(index, at, at + length, set);
      }
      at += length;
    }
    BatchDecoder.length("batch.row_sources", at, rows);
    return new RowSources(
        message.getSetsList().stream().map(SourceRunsCodec::read).toList(), index);
  }

  private static List<Source> read(SourceRuns.Set set) {
    return set.getSourcesList().stream()
        .map(source -> new Source(source.getCluster(), source.getSource(), source.getLicence()))
        .toList();
  }
}
