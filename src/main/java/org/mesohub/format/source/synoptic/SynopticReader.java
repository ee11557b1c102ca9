package org.mesohub.format.source.synoptic;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.FormatException;
import org.mesohub.format.FormatReader;
import org.mesohub.format.ReaderOptions;
import org.mesohub.format.RowSink;
import org.mesohub.format.StationRecord;
import org.mesohub.format.json.JsonCursor;
import org.mesohub.format.json.JsonParts;
import org.mesohub.format.read.BatchFiller;
import org.mesohub.format.read.RejectReporter;
import org.mesohub.format.read.TableCellParser;

/**
 * Reads JSON responses of Synoptic's (MesoWest's) Mesonet API v2, time series as well as latest
 * values, station by station. A response whose first station has no observations is a station list.
 * Stations that precede the UNITS of the response are deferred until its end.
 */
public final class SynopticReader implements FormatReader, JsonParts.Parts {
  private static final String STATION = "STATION";

  /** Most stations handed over at once. */
  private static final int LISTED_MAX = 4096;

  private final String defaultNetwork;
  private final RowSink sink;
  private final BatchFiller filler;
  private final TableCellParser cells;
  private final RejectReporter rejects;
  private final SynopticTimes times;
  private final DeferredStations deferred;

  private boolean isAtEnd;
  private SynopticUnits units = SynopticUnits.NONE;
  private boolean known;
  private boolean isList;
  private List<StationRecord> listed = new ArrayList<>();
  private long stations;
  private String message = "";

  public SynopticReader(ReaderOptions options, RowSink sink) {
    this.defaultNetwork = options.defaultNetwork();
    this.sink = sink;
    this.filler = new BatchFiller(options, sink);
    this.cells = new TableCellParser(filler);
    this.rejects = new RejectReporter(sink);
    this.times = new SynopticTimes(options.hints().zone(), sink);
    this.deferred = new DeferredStations(options.temporary());
  }

  @Override
  public String read(InputStream in) throws IOException {
    if (!readParts(in)) {
      throw new FormatException(
          "the JSON ends too early: the file is truncated; put the complete file");
    }
    if (!known) {
      throw notSynoptic();
    }
    isAtEnd = true;
    if (!deferred.isEmpty()) {
      deferred.replay(this);
    }
    if (stations == 0 && !message.isEmpty() && !message.equals("OK")) {
      throw new FormatException(
          "the file has no observations; Synoptic's response message is: " + message);
    }
    filler.flush();
    hand();
    return "synoptic";
  }

  /** Returns whether the JSON is complete. Its buffer is then free for the deferred stations. */
  private boolean readParts(InputStream in) throws IOException {
    var parts = new JsonParts(this);
    parts.read(in);
    return parts.ended();
  }

  @Override
  public boolean inElements(String name) {
    return name.equals(STATION);
  }

  @Override
  public void part(String name, JsonCursor json) {
    if (!known && !name.equals(name.toUpperCase(Locale.ROOT))) {
      throw notSynoptic();
    }
    known = true;
    switch (name) {
      case STATION -> {
        if (!isAtEnd && (units.isEmpty() || !deferred.isEmpty())) {
          deferred.add(json);
        } else {
          station(json);
        }
      }
      case "UNITS" -> units(json);
      case "SUMMARY" -> summary(json);
      default -> {
        // Of quality control and licences there are texts for people.
      }
    }
  }

  /** A part is held with the index of its values or the texts made of it. */
  @Override
  public void growing(int bytes) {
    sink.reserve(2L * bytes);
  }

  private void station(JsonCursor json) {
    stations++;
    var station = new SynopticStation(json, units, times, filler, cells, sink);
    isList = stations == 1 ? !station.hasObservations() : isList;
    if (isList) {
      String wrong = list(station);
      if (wrong != null) {
        rejects.add(stations, "station: " + wrong, json.bytes, 0, json.length());
      }
      return;
    }
    station.read(
        reason -> rejects.add(stations, "station: " + reason, json.bytes, 0, json.length()),
        reason -> rejects.addCell(stations, "station: " + reason, json.bytes, 0, json.length()));
  }

  private @Nullable String list(SynopticStation station) {
    if (station.hasObservations()) {
      return "it has observations, but the stations before it have none; put it in a separate file";
    }
    StationRecord record = station.described(defaultNetwork);
    String fault = record.fault();
    if (fault == null) {
      listed.add(record);
      if (listed.size() == LISTED_MAX) {
        hand();
      }
    }
    return fault;
  }

  private void hand() {
    if (!listed.isEmpty()) {
      List<StationRecord> full = listed;
      listed = new ArrayList<>();
      sink.stations(full);
    }
  }

  private void units(JsonCursor json) {
    SynopticUnits stated = SynopticUnits.NONE.plus(json);
    if (units.isEmpty()) {
      units = stated;
    } else if (!stated.isEmpty() && !stated.equals(units)) {
      throw new FormatException(
          "the response has two UNITS that differ; nothing was stored: remove the wrong one");
    }
  }

  private void summary(JsonCursor json) {
    if (!json.enter('{')) {
      return;
    }
    for (String name = json.name(); name != null; name = json.name()) {
      String text = json.text();
      if (name.equals("RESPONSE_MESSAGE")) {
        message = text.substring(0, Math.min(text.length(), 200));
      }
    }
  }

  private static FormatException notSynoptic() {
    return new FormatException(
        "the input is JSON, but not a Synoptic API response: it has no STATION array");
  }
}
