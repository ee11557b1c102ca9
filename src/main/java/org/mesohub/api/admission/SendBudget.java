package org.mesohub.api.admission;

import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.support.heap.HeapPlan;
import org.mesohub.support.heap.HeapPool;

/**
 * Bounds the memory that responses hold until their clients have read them, over all ports and
 * protocols of a node. Memory that several responses share, such as a cached page, counts once.
 *
 * <p>Nobody waits here: what is charged exists already, so waiting would free nothing. Instead,
 * responses stop reading ahead when the budget {@linkplain #isTight is tight}, and are rejected at
 * these levels of use, which leave room for other clients and for responses that have begun:
 *
 * <pre>
 *   10/16  any new response
 *   11/16  the only one on its connection
 *   12/16  a small one
 *   13/16  its caller's only one on that path
 *   14/16  its caller's only one
 *   16/16  one that has begun
 * </pre>
 *
 * Thread-safe.
 */
public final class SendBudget {
  /** A response that buffers no more is never rejected: the limit on calls bounds those. */
  public static final int EXEMPT_BYTES = 8 << 10;

  private static final int SMALL_BYTES = 96 << 10;

  private static final int DIRECT_PART = 2;

  /** Sixteenths of the budget; see the table above. */
  private static final int PARTS = 16;

  private static final int TIGHT = 4;
  private static final int ANY = 10;
  private static final int FIRST_OF_CONNECTION = 11;
  private static final int SMALL = 12;
  private static final int FIRST_OF_PATH = 13;
  private static final int FIRST_OF_CALLER = 14;

  /** One charge counts for this much at most, so that an idle node can send any message. */
  private static final int CHARGE_MAX = 4;

  /** For this long after a rejection, clients that do not read are disconnected early. */
  private static final long CROWDED_NANOS = 30_000_000_000L;

  private final long limitBytes;

  // Guarded by this.
  private final Map<Object, Shared> shared = new IdentityHashMap<>();

  /** Admitted responses by caller, by caller and path, and by connection. */
  private final Map<Object, Integer> admitted = new HashMap<>();

  private volatile long usedBytes;
  private volatile long rejections;
  private volatile long rejectedNanos = System.nanoTime() - CROWDED_NANOS;

  /** Some memory that a response holds. Compared by identity. */
  public static final class Charge {
    private final @Nullable Object owner;
    private final long bytes;

    private Charge(@Nullable Object owner, long bytes) {
      this.owner = owner;
      this.bytes = bytes;
    }

    /** Memory of one response alone. */
    public static Charge of(long bytes) {
      return new Charge(null, bytes);
    }

    /** An object of that size, which counts once however many responses hold it. */
    public static Charge shared(Object owner, long bytes) {
      return new Charge(owner, bytes);
    }
  }

  private static final class Shared {
    private final long bytes;
    private int holders;

    Shared(long bytes) {
      this.bytes = bytes;
    }
  }

  public SendBudget(long limitBytes) {
    this.limitBytes = limitBytes;
  }

  /** The budget of a process with these maximum sizes of heap and direct memory. */
  public static SendBudget of(long heapBytes, long directBytes) {
    return new SendBudget(Math.min(HeapPlan.UNREAD.of(heapBytes), directBytes / DIRECT_PART));
  }

  /** What a client is told when its response does not fit. */
  public static ApiException exhausted() {
    return ApiException.overloaded(
        "the node's send buffers are full of responses that clients have not read yet; read the"
            + " open responses, send fewer requests at once, and try again");
  }

  /**
   * Opens the account of one response.
   *
   * @param connection whatever identifies it by its equality
   */
  public Account open(String caller, String path, Object connection) {
    return new Account(caller, path, connection);
  }

  /** Whether responses should buffer as little as they can. */
  public boolean isTight() {
    return usedBytes > level(TIGHT) || !HeapPool.PROCESS.makeRoom(0);
  }

  /** Whether a response was rejected lately. */
  public boolean isCrowded() {
    return System.nanoTime() - rejectedNanos < CROWDED_NANOS;
  }

  public long usedBytes() {
    return usedBytes;
  }

  public long limitBytes() {
    return limitBytes;
  }

  /** Responses rejected since the start. */
  public long rejections() {
    return rejections;
  }

  private long level(int parts) {
    return limitBytes / PARTS * parts;
  }

  private long counted(Charge charge) {
    return Math.min(charge.bytes, level(CHARGE_MAX));
  }

  private synchronized void take(Charge charge) {
    if (charge.owner == null) {
      usedBytes += counted(charge);
      return;
    }
    Shared memory = shared.computeIfAbsent(charge.owner, owner -> new Shared(counted(charge)));
    if (memory.holders++ == 0) {
      usedBytes += memory.bytes;
    }
  }

  private synchronized void give(Charge charge) {
    Shared memory = charge.owner == null ? null : shared.get(charge.owner);
    if (memory == null) {
      usedBytes -= counted(charge);
    } else if (--memory.holders == 0) {
      shared.remove(charge.owner);
      usedBytes -= memory.bytes;
    }
  }

  /** By how much charges would raise the use. */
  private long cost(List<Charge> charges) {
    var owners = new IdentityHashMap<Object, Charge>(charges.size());
    long bytes = 0;
    for (Charge charge : charges) {
      if (charge.owner == null
          || (!shared.containsKey(charge.owner) && owners.put(charge.owner, charge) == null)) {
        bytes += counted(charge);
      }
    }
    return bytes;
  }

  /** What one response holds. */
  public final class Account {
    private final String caller;
    private final String path;
    private final Object connection;

    // Guarded by the budget.
    private final Set<Charge> held = new HashSet<>();
    private boolean isAdmitted;
    private boolean closed;

    private Account(String caller, String path, Object connection) {
      this.caller = caller;
      this.path = path;
      this.connection = connection;
    }

    /**
     * Adds all charges, or none: then the response must fail as {@link #exhausted}.
     *
     * @param begun whether the client has received a part of the response that would be wasted
     */
    public boolean tryAdd(List<Charge> charges, boolean begun) {
      synchronized (SendBudget.this) {
        if (closed) {
          return true;
        }
        long cost = cost(charges);
        long limit = begun ? limitBytes : level(parts(cost));
        boolean fitsPool = HeapPool.PROCESS.makeRoom(cost) || begun || cost <= SMALL_BYTES;
        if (!fitsPool || usedBytes + Math.min(cost, level(ANY)) > limit) {
          rejections++;
          rejectedNanos = System.nanoTime();
          return false;
        }
        if (!isAdmitted) {
          isAdmitted = true;
          keys().forEach(key -> admitted.merge(key, 1, Integer::sum));
        }
        charges.forEach(this::add);
        return true;
      }
    }

    private int parts(long cost) {
      if (isOnly(caller)) {
        return FIRST_OF_CALLER;
      }
      if (isOnly(List.of(caller, path))) {
        return FIRST_OF_PATH;
      }
      if (cost <= SMALL_BYTES) {
        return SMALL;
      }
      return isOnly(connection) ? FIRST_OF_CONNECTION : ANY;
    }

    private boolean isOnly(Object key) {
      return admitted.getOrDefault(key, 0) == (isAdmitted ? 1 : 0);
    }

    private List<Object> keys() {
      return List.of(caller, List.of(caller, path), connection);
    }

    /** Adds a charge that something else bounds, whether or not it fits. */
    public void add(Charge charge) {
      synchronized (SendBudget.this) {
        if (!closed && held.add(charge)) {
          take(charge);
        }
      }
    }

    /** Idempotent. */
    public void remove(Charge charge) {
      synchronized (SendBudget.this) {
        if (held.remove(charge)) {
          give(charge);
        }
      }
    }

    /** See {@link SendBudget#isTight}. */
    public boolean isTight() {
      return SendBudget.this.isTight();
    }

    /** Removes all charges and ignores later ones; idempotent. */
    public void close() {
      synchronized (SendBudget.this) {
        if (isAdmitted && !closed) {
          keys().forEach(key -> admitted.computeIfPresent(key, (k, n) -> n == 1 ? null : n - 1));
        }
        closed = true;
        held.forEach(SendBudget.this::give);
        held.clear();
      }
    }
  }
}
