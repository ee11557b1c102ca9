package org.mesohub.http;

import java.nio.file.Path;
import org.mesohub.Internal;
import org.mesohub.admission.SendBudget;
import org.mesohub.admission.Shares;
import org.mesohub.admission.Turns;
import org.mesohub.http.body.DayVersions;
import org.mesohub.http.body.RowMemory;
import org.mesohub.http.body.SpoolWorkspace;
import org.mesohub.http.spool.Spool;
import org.mesohub.statistics.Workspace;

/**
 * Watches over what clients take of a node over plain HTTP; one for all of its ports. Thread-safe.
 */
public final class WebGuard {
  /** Most listeners at once; each looks for new rows once a second. */
  @Internal public static final int LISTENERS_MAX = 256;

  /** Pictures that are made at once; each holds its rows. */
  private static final int PICTURES_MAX = 8;

  private static final long SPOOL_BYTES = 64L << 20;

  private final RowMemory memory;
  private final Spool spool;
  private final DayVersions dayVersions = new DayVersions();
  private final SendBudget sendBudget;
  private final Shares listeners = new Shares(LISTENERS_MAX);
  private final Turns pictures = new Turns(PICTURES_MAX, "plots are being rendered");

  /**
   * @param heapBytes all heap that there is
   */
  public WebGuard(long heapBytes) {
    this(heapBytes, new SendBudget(Long.MAX_VALUE));
  }

  /**
   * @param heapBytes all heap that there is
   * @param sendBudget shared with the gRPC ports
   */
  public WebGuard(long heapBytes, SendBudget sendBudget) {
    this(
        heapBytes,
        sendBudget,
        new Spool(Path.of(System.getProperty("java.io.tmpdir")), SPOOL_BYTES, System::nanoTime));
  }

  /** The same with a spool for binary files, which the caller sweeps and closes. */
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

  /** Those who hear new rows, by caller. */
  @Internal
  public Shares listeners() {
    return listeners;
  }

  @Internal
  public Turns pictures() {
    return pictures;
  }

  /** Whether somebody finds no room because of answers that others have not read. */
  public boolean isCrowded() {
    return memory.isCrowded();
  }

  /** Heap that answers hold until they are read, bytes. */
  public long heldBytes() {
    return memory.heldBytes();
  }

  /** How many hear new rows now. */
  public long listening() {
    return listeners.taken();
  }
}
