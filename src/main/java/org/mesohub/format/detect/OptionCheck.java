package org.mesohub.format.detect;

import java.io.IOException;
import java.io.InputStream;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.mesohub.format.FormatException;
import org.mesohub.format.FormatReader;
import org.mesohub.format.ReadOption;
import org.mesohub.format.ReadSettings;
import org.mesohub.format.ReaderOptions;
import org.mesohub.format.RowSink;
import org.mesohub.format.SourceHints;
import org.mesohub.format.StationRecord;
import org.mesohub.format.read.ForwardingSink;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.notice.PutCode;

/**
 * Fails an input that had rows and no use for one of the sender's options, so that no option is
 * silently ignored. An option that merely repeats what the input states counts as used.
 */
public final class OptionCheck implements FormatReader {
  private final ReaderOptions options;
  private final Set<ReadOption> unused;
  private final FormatReader reader;
  private boolean hadRows;

  public OptionCheck(ReaderOptions options, RowSink sink, Function<RowSink, FormatReader> open) {
    this.options = options;
    this.unused = given(options.hints());
    this.reader = open.apply(unused.isEmpty() ? sink : new Observer(sink));
  }

  private static Set<ReadOption> given(SourceHints hints) {
    ReadSettings settings = hints.settings();
    Set<ReadOption> given = EnumSet.noneOf(ReadOption.class);
    for (ReadOption option : ReadOption.values()) {
      boolean isGiven =
          switch (option) {
            case ZONE -> hints.zone() != null;
            case DATE -> hints.aboutMicros() != null;
            case MAPPING -> !hints.mapping().isEmpty();
            case STATION -> !settings.station().isEmpty();
            case NETWORK -> hints.networkGiven();
            case TIME_FORMAT -> !settings.timeFormat().isEmpty();
            case DECIMAL -> !settings.decimal().isEmpty();
            case INTERVAL -> settings.intervalSeconds() != 0;
            case ENCODING -> settings.encoding() != null;
            case SHEET -> !settings.sheets().isEmpty();
          };
      if (isGiven) {
        given.add(option);
      }
    }
    return given;
  }

  @Override
  public String read(InputStream in) throws IOException {
    String format = reader.read(in);
    // No format defines another zone than UTC, and readers refuse UTC for times in another zone.
    ZoneId zone = options.hints().zone();
    if (zone != null && zone.normalized().equals(ZoneOffset.UTC)) {
      unused.remove(ReadOption.ZONE);
    }
    if (hadRows && !unused.isEmpty()) {
      // A form corrects one field at a time, and proposes a network before it knows the file.
      ReadOption first =
          unused.contains(ReadOption.NETWORK) ? ReadOption.NETWORK : unused.iterator().next();
      throw new FormatException(
          unused.stream()
                  .map(option ->
                      "%s does not apply to this %s input, because %s"
                          .formatted(option.flag(), format, option.whyUnused()))
                  .collect(Collectors.joining("; "))
              + "; nothing was stored: put it without "
              + unused.stream().map(ReadOption::flag).collect(Collectors.joining(" and ")),
          PutCode.OPTION_UNUSED
              .of(first.parameter(), format, first.whyUnused())
              .at(first.parameter()));
    }
    return format;
  }

  private final class Observer extends ForwardingSink {
    Observer(RowSink sink) {
      super(sink);
    }

    @Override
    public void applied(ReadOption option) {
      unused.remove(option);
      super.applied(option);
    }

    @Override
    public void batch(ObservationBatch batch) {
      hadRows = true;
      if (unused.contains(ReadOption.NETWORK)) {
        batch.stations().forEach(this::observe);
      }
      super.batch(batch);
    }

    @Override
    public void stations(List<StationRecord> stations) {
      hadRows = true;
      // A list describes stations under any spelling of their network.
      if (stations.stream()
          .anyMatch(one -> one.key().network().equalsIgnoreCase(options.defaultNetwork()))) {
        unused.remove(ReadOption.NETWORK);
      }
      super.stations(stations);
    }

    private void observe(StationKey key) {
      if (key.network().equals(options.defaultNetwork())) {
        unused.remove(ReadOption.NETWORK);
      }
    }
  }
}
