package org.mesohub.format;

import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import org.mesohub.format.generate.Mesonet;
import org.mesohub.format.generate.PlantedFault;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.Timestamps;

/** The files of a {@link Mesonet} over a range of time. */
public final class MesonetGenerator {
  private final Mesonet network;
  private final long fromMicros;

  /** Throws IllegalArgumentException if the interval does not divide a day. */
  public MesonetGenerator(long seed, int stations, int intervalMinutes, TimeRange range) {
    network = new Mesonet(seed, stations, intervalMinutes, range.toMicros());
    fromMicros = range.fromMicros();
  }

  public int[] intervals() {
    return network.intervals();
  }

  public void writeStations(OutputStream out) throws IOException {
    network.writeStations(out);
  }

  /** Writes the stations that have one of the {@link #intervals}; returns the number of rows. */
  public long writeReports(int minutes, OutputStream out) throws IOException {
    return network.writeReports(minutes, fromMicros, out);
  }

  /** One line for each planted fault that the range shows. */
  public List<String> faults() {
    return network.faultsSince(fromMicros).stream().map(MesonetGenerator::describe).toList();
  }

  private static String describe(PlantedFault fault) {
    return "%s/%s  %-12s  %s %s"
        .formatted(
            Mesonet.NETWORK,
            fault.station().id(),
            fault.station().name(),
            fault.kind().phrase,
            Timestamps.format(fault.fromMicros()));
  }
}
