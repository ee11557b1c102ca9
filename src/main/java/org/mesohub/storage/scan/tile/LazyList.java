package org.mesohub.storage.scan.tile;

import java.util.AbstractList;
import java.util.List;
import java.util.RandomAccess;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.BiConsumer;
import java.util.function.Function;

/** A list in a footer whose elements are decoded on first use. Thread-safe. */
final class LazyList<T> extends AbstractList<T> implements RandomAccess {
  private final long[] offsets;
  private final SequenceReader start;
  private final Function<SequenceReader, T> decoder;
  private final AtomicReferenceArray<T> elements;

  LazyList(SequenceReader in, Function<SequenceReader, T> decoder) {
    this.offsets = in.sequence(in.integer());
    this.start = in.section(in.integer());
    this.decoder = decoder;
    this.elements = new AtomicReferenceArray<>(offsets.length);
  }

  static <T> void write(List<T> list, BiConsumer<SequenceWriter, T> encoder, SequenceWriter out) {
    var section = new SequenceWriter();
    var offsets = new long[list.size()];
    for (int i = 0; i < offsets.length; i++) {
      offsets[i] = section.size();
      encoder.accept(section, list.get(i));
    }
    out.number(offsets.length);
    out.sequence(offsets, offsets.length);
    out.number(section.size());
    out.append(section);
  }

  @Override
  public T get(int index) {
    T element = elements.get(index);
    if (element == null) {
      element = decoder.apply(start.at((int) offsets[index]));
      elements.set(index, element);
    }
    return element;
  }

  @Override
  public int size() {
    return offsets.length;
  }
}
