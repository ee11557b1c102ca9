package org.mesohub.format;

import java.io.IOException;
import java.io.InputStream;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.mesohub.format.binary.container.InputSpool;
import org.mesohub.format.table.mapping.ColumnOrigin;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.notice.PutCode;

/**
 * Spools an input, reads it on trial until no proposal is new, and then reads it with the proposals
 * as answers.
 *
 * <p>If the input has several tables, no time format, station or zone is accepted, nor a proposal
 * on which tables with equal headings disagree.
 */
final class AcceptingReader implements FormatReader {
  /** A refusal ends a trial, so each table of an archive may need its own. */
  private static final int TRIALS_MAX = 16;

  private static final int STATION_BYTES = 256;

  private final ReaderOptions options;
  private final RowSink sink;
  private final List<Question> accepted = new ArrayList<>();
  private final List<Question> contradictions = new ArrayList<>();
  private int tables;

  AcceptingReader(ReaderOptions options, RowSink sink) {
    this.options = options;
    this.sink = sink;
  }

  @Override
  public String read(InputStream in) throws IOException {
    try (var spool = new InputSpool(options.temporary())) {
      spool.append(in);
      int trials = 1;
      while ((accepted.addAll(newProposals(spool)) || revise()) && trials < TRIALS_MAX) {
        trials++;
      }
      if (tables > 1) {
        refuseContradicted();
        // One table's station or zone is no evidence for the others.
        accepted.removeIf(one ->
            !one.option().equals("mapping")
                || one.proposal().matches("(?sm).*^(station|zone) *:.*"));
      }
      accepted.forEach(sink::accepted);
      return FormatReaders.readOnce(answered(), sink).read(metered(spool));
    }
  }

  private List<Question> newProposals(InputSpool spool) throws IOException {
    tables = 0;
    contradictions.clear();
    try {
      // Without the known stations, which serve one reader.
      new AskingReader(answered().withDefaultNetwork(options.defaultNetwork()), new Trial())
          .read(metered(spool));
      return List.of();
    } catch (FormatException e) {
      List<Question> proposed =
          e.questions().stream().filter(one -> !one.proposal().isEmpty()).toList();
      var fresh = new ArrayList<Question>();
      for (Question one : proposed) {
        // Tables with equal headings share their answers, so they must agree.
        boolean disputed =
            tables > 1
                && proposed.stream()
                    .anyMatch(
                        other -> overlap(one, other) && !other.proposal().equals(one.proposal()));
        if (!disputed
            && Stream.concat(accepted.stream(), fresh.stream())
                .noneMatch(other -> overlap(one, other))) {
          fresh.add(one);
        }
      }
      return fresh;
    }
  }

  /** Replaces the proposals, made from a sample, that the whole column contradicts. */
  private boolean revise() {
    List<Question> before = List.copyOf(accepted);
    for (Question later : contradictions) {
      // A proposal for two columns would conflict with the other's answer.
      if (tables == 1 && later.proposal().split(" = ", -1).length == 2) {
        accepted.replaceAll(
            one -> one.column().equals(later.column()) ? later.withHeadings(one.headings()) : one);
      }
    }
    return !accepted.equals(before);
  }

  /** A revision would also apply to tables with equal headings for which the proposal is right. */
  private void refuseContradicted() {
    for (Question later : contradictions) {
      if (!later.proposal().isEmpty()
          && !later.column().isEmpty()
          && accepted.stream().anyMatch(one -> one.column().equals(later.column()))) {
        throw new FormatException(
            PutCode.TABLES_DISAGREE.of(later.notice(), later.describe(later.proposal())));
      }
    }
  }

  private static boolean overlap(Question a, Question b) {
    return a.column().equals(b.column())
        && a.headings().equals(b.headings())
        && (!a.column().isEmpty() || a.proposal().equals(b.proposal()));
  }

  private ReaderOptions answered() {
    SourceHints hints = options.hints();
    for (Question one : accepted) {
      hints =
          switch (one.option()) {
            case "zone" -> hints.withZone(ZoneId.of(one.proposal()));
            case "station" -> hints.withSettings(hints.settings().withStation(one.proposal()));
            case "time-format" ->
                hints.withSettings(hints.settings().withTimeFormat(one.proposal()));
            case "decimal" -> hints.withSettings(hints.settings().withDecimal(one.proposal()));
            default -> hints;
          };
    }
    return options
        .withHints(hints)
        .withAnswers(
            options
                .answers()
                .withLines(ColumnOrigin.ACCEPTED, (network, headings) -> lines(headings)));
  }

  private String lines(List<String> headings) {
    return accepted.stream()
        .filter(one -> one.option().equals("mapping") && one.headings().equals(headings))
        .map(Question::proposal)
        .collect(Collectors.joining("\n"));
  }

  private InputStream metered(InputSpool spool) {
    InputStream in = spool.stream(0);
    return new ArrayInput() {
      @Override
      protected int readSome(byte[] into, int off, int len) throws IOException {
        sink.checkpoint(0);
        return in.read(into, off, len);
      }
    };
  }

  /** Drops what is read, within the put's limits on memory and work. */
  private final class Trial implements RowSink {
    @Override
    public void batch(ObservationBatch batch) {
      sink.reserve((long) STATION_BYTES * batch.stations().size());
      if (sink instanceof MeteredSink metered) {
        metered.progress();
      }
    }

    @Override
    public void table(Supplier<InputTable> table) {
      tables++;
    }

    @Override
    public void contradicted(Question question) {
      contradictions.add(question);
    }

    @Override
    public void stations(List<StationRecord> stations) {
      sink.checkpoint(0);
    }

    @Override
    public void reject(Reject reject) {
      sink.checkpoint(0);
    }

    @Override
    public void reserve(long bytes) {
      sink.reserve(bytes);
    }

    @Override
    public void checkpoint(long unpackedBytes) {
      sink.checkpoint(unpackedBytes);
    }
  }
}
