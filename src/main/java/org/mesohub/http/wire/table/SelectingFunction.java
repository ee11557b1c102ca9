package org.mesohub.http.wire.table;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** A function that returns some of its input rows unchanged, so that its result is its state. */
record SelectingFunction(
    List<Grouping.Key> keys,
    boolean descending,
    Combining combining,
    LongSupplier size,
    Consumer<Rows> input,
    Supplier<Rows> result)
    implements Spillable {
  @Override
  public long cells() {
    return size.getAsLong();
  }

  @Override
  public void add(Rows rows) {
    input.accept(rows);
  }

  @Override
  public Rows finish() {
    return result.get();
  }
}
