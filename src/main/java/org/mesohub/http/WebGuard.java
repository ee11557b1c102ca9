package org.mesohub.http;

import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicLong;
import org.mesohub.Internal;
import org.mesohub.api.admission.SendBudget;
import org.mesohub.api.admission.Shares;
import org.mesohub.api.admission.Turns;
import org.mesohub.http.body.DayVersions;
import org.mesohub.http.body.RowMemory;
import org.mesohub.http.body.SpoolWorkspace;
import org.mesohub.http.spool.Spool;
import org.mesohub.weather.statistics.Workspace;

/** Limits the memory, disk space and streams of HTTP clients. One per node; thread-safe. */
public final class WebGuard {
  /** Most concurrent event streams, and most Follow calls; each polls once a second. */
  public static final int LISTENERS_MAX = 256;

  /** Most plots in progress; each buffers its rows. */
  private static final int PLOTS_MAX = 8;

  private static final long SPOOL_BYTES = 64L << 20;

  private final RowMemory memory;
  private final Spool spool;
  private final DayVersions dayVersions = new DayVersions();
  private final SendBudget sendBudget;
  private final Shares listeners = new Shares(LISTENERS_MAX);
  private final Shares followers = new Shares(LISTENERS_MAX);
  private final AtomicLong peerStationBytes = new AtomicLong();
  private final Turns plots = new Turns(PLOTS_MAX, "plots are being rendered");

  /**
   * @param heapBytes the maximum heap size
   */
  public WebGuard(long heapBytes) {
    this(heapBytes, new SendBudget(Long.MAX_VALUE));
  }

  /**
   * @param heapBytes the maximum heap size
   * @param sendBudget shared with the gRPC ports
   */
  public WebGuard(long heapBytes, SendBudget sendBudget) {
    this(
        heapBytes,
        sendBudget,
        new Spool(Path.of(System.getProperty("java.io.tmpdir")), SPOOL_BYTES, System::nanoTime));
  }

  /** Uses a given spool, which the caller sweeps and closes. */
  public WebGuard(long heapBytes, SendBudget sendBudget, Spool spool) {
    this.spool = spool;
    this.memory = new RowMemory(heapBytes);
    this.sendBudget = sendBudget;
  }

  @Internal
  public SendBudget sendBudget() {
    return sendBudget;
  }

  @Internal
  public DayVersions dayVersions() {
    return dayVersions;
  }

  @Internal
  public Spool spool() {
    return spool;
  }

  @Internal
  public RowMemory memory() {
    return memory;
  }

  /** Memory and disk space for one aggregation, out of a caller's share. */
  public Workspace workspace(String caller) {
    return new SpoolWorkspace(memory, spool, caller);
  }

  /** The open event streams, by caller. */
  @Internal
  public Shares listeners() {
    return listeners;
  }

  /** The open Follow calls, by caller. */
  public Shares followers() {
    return followers;
  }

  /** The heap of the cached station lists of peers. */
  public AtomicLong peerStationBytes() {
    return peerStationBytes;
  }

  @Internal
  public Turns plots() {
    return plots;
  }

  /** Whether requests wait or were rejected because unread responses hold the memory. */
  public boolean isCrowded() {
    return memory.isCrowded();
  }

  /** The heap that responses hold until they are read. */
  public long heldBytes() {
    return memory.heldBytes();
  }

  /** The number of plots in progress. */
  public int activePlots() {
    return plots.taken();
  }

  /** The number of spool files that a response is writing or reading. */
  public long heldFiles() {
    return spool.heldFiles();
  }

  /** The number of open event streams. */
  public long listening() {
    return listeners.taken();
  }
}
