package org.mesohub.format.source.bufr;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.mesohub.format.source.bufr.Tables.Element;
import org.mesohub.format.source.bufr.Tables.Kind;
import org.mesohub.observation.Decimal;

/**
 * Expands the descriptors of a message along its data, and locates the fields of each subset. Its
 * work is linear in the size of the data, whatever the descriptors replicate. Methods throw {@link
 * UnreadableMessage}.
 */
final class DataSection {
  /** A report has a few hundred. */
  private static final int FIELDS_MAX = 20_000;

  private static final int DEPTH_MAX = 32;
  private static final int NUMBER_BITS_MAX = 56;

  /** Descriptors and values visited for each bit of data; real messages need less than two. */
  private static final int STEPS_PER_BIT = 8;

  private static final int STEPS_PER_CHECKPOINT = 1 << 16;
  private static final int PADDING_BITS = 16;

  /** Replication factors and the like, which operators do not affect. */
  private static final int QUALIFIER_CLASS = 31;

  private final BufrMessage message;
  private final Runnable checkpoint;
  private long stepsLeft;
  private int position;
  private int subset;
  private List<BitField> fields = List.of();
  private Operators operators = new Operators();

  /** What the operators of table C have set; each subset begins without any. */
  private static final class Operators {
    int extraBits;
    int extraScale;
    int referenceBits;
    int precision;
    int textBits;
    int localBits;
    final Map<Integer, Long> references = new HashMap<>();
    final List<Integer> associatedBits = new ArrayList<>();

    /** Whether the observations have ended and information about their quality follows. */
    boolean inAppendix;
  }

  DataSection(BufrMessage message, Runnable checkpoint) {
    this.message = message;
    this.checkpoint = checkpoint;
    this.stepsLeft = 256 + (long) STEPS_PER_BIT * message.dataBits;
  }

  /** Checks that the descriptors account for the data exactly; use another instance to read it. */
  void validate() {
    for (int i = 0; i < message.subsets; i++) {
      next();
    }
    // Other tables than the sender's would shift every value.
    for (int at = position + PADDING_BITS; at < message.dataBits && !isDone(); at++) {
      if (message.bits(at, 1) != 0) {
        throw mismatch("longer");
      }
    }
  }

  /** The fields of the next subset. */
  List<BitField> next() {
    if (subset++ == 0 || !message.isCompressed) {
      fields = new ArrayList<>();
      operators = new Operators();
      expand(message.descriptors, 0);
    }
    step(1 + fields.size());
    return fields;
  }

  /** An appendix needs to be expanded only to find the next subset. */
  private boolean isDone() {
    return operators.inAppendix && (message.isCompressed || subset == message.subsets);
  }

  private void expand(List<Integer> descriptors, int depth) {
    if (depth > DEPTH_MAX) {
      throw UnreadableMessage.damaged(
          "its descriptors are nested more than " + DEPTH_MAX + " deep");
    }
    step(1);
    for (int i = 0; i < descriptors.size() && !isDone(); i++) {
      step(1);
      int descriptor = descriptors.get(i);
      int x = descriptor / 1_000 % 100;
      int y = descriptor % 1_000;
      if (descriptor / 100_000 == 1) {
        int from = i + (y == 0 ? 2 : 1);
        if (from + x > descriptors.size()) {
          throw UnreadableMessage.damaged("a replication reaches beyond its descriptors");
        }
        long count = y == 0 ? delayedCount(descriptors.get(i + 1)) : y;
        for (List<Integer> body = descriptors.subList(from, from + x); count > 0; count--) {
          expand(body, depth + 1);
        }
        i = from + x - 1;
      } else if (descriptor / 100_000 == 2) {
        operate(descriptor, x, y);
      } else if (operators.localBits > 0) {
        skipAssociated();
        locate(descriptor, new Element(Kind.CODE, 0, 0, operators.localBits));
        operators.localBits = 0;
      } else {
        Tables.Definition definition = Tables.of(descriptor, message.tableVersion);
        if (definition instanceof Tables.Sequence sequence) {
          expand(sequence.descriptors(), depth + 1);
        } else {
          element(descriptor, (Element) definition);
        }
      }
    }
  }

  private long delayedCount(int descriptor) {
    if (descriptor < 31_000 || descriptor > 31_002) {
      throw unsupported(descriptor);
    }
    BitField factor = locate(descriptor, (Element) Tables.of(descriptor, message.tableVersion));
    keep(factor);
    return common(factor);
  }

  /** A value that all subsets must share. */
  private long common(BitField field) {
    int increments = field.position() + field.element().bits() + BitField.WIDTH_BITS;
    for (int i = 0; field.incrementBits() > 0 && i < message.subsets; i++) {
      if (message.bits(increments + i * field.incrementBits(), field.incrementBits()) != 0) {
        throw UnreadableMessage.damaged("its compressed subsets differ in structure");
      }
    }
    return message.bits(field.position(), field.element().bits());
  }

  private void operate(int descriptor, int x, int y) {
    switch (x) {
      case 1 -> operators.extraBits = y == 0 ? 0 : y - 128;
      case 2 -> operators.extraScale = y == 0 ? 0 : y - 128;
      case 3 -> {
        operators.referenceBits = y == 255 ? 0 : y;
        if (y == 0) {
          operators.references.clear();
        }
      }
      case 4 -> {
        List<Integer> widths = operators.associatedBits;
        if (y > 0) {
          widths.add(y);
        } else if (!widths.isEmpty()) {
          widths.removeLast();
        }
      }
      case 5 -> locate(descriptor, new Element(Kind.TEXT, 0, 0, y * 8));
      case 6 -> operators.localBits = y;
      case 7 -> {
        if (y > 8) {
          throw unsupported(descriptor);
        }
        operators.precision = y;
      }
      case 8 -> operators.textBits = y * 8;
      case 22, 23, 24, 25, 32, 35, 36, 37 -> {
        // The width of a marker (2XX255) depends on a bitmap.
        if (y != 0 && x != 37) {
          throw unsupported(descriptor);
        }
        operators.inAppendix = true;
      }
      default -> throw unsupported(descriptor);
    }
  }

  private void element(int descriptor, Element listed) {
    if (descriptor / 1_000 == QUALIFIER_CLASS) {
      locate(descriptor, listed);
    } else if (operators.referenceBits > 0) {
      long value =
          common(locate(descriptor, new Element(Kind.CODE, 0, 0, operators.referenceBits)));
      long sign = 1L << (operators.referenceBits - 1);
      operators.references.put(descriptor, value < sign ? value : sign - value);
    } else {
      skipAssociated();
      keep(locate(descriptor, changed(descriptor, listed)));
    }
  }

  private Element changed(int descriptor, Element listed) {
    Operators o = operators;
    return switch (listed.kind()) {
      case CODE -> listed;
      case TEXT -> o.textBits == 0 ? listed : new Element(Kind.TEXT, 0, 0, o.textBits);
      case NUMBER ->
          new Element(
              Kind.NUMBER,
              listed.scale() + o.extraScale + o.precision,
              o.references.getOrDefault(descriptor, listed.reference())
                  * Decimal.pow10(o.precision),
              listed.bits() + o.extraBits + (10 * o.precision + 2) / 3);
    };
  }

  private void skipAssociated() {
    if (!operators.associatedBits.isEmpty()) {
      step(operators.associatedBits.size());
      int bits = operators.associatedBits.stream().mapToInt(Integer::intValue).sum();
      locate(204_000, new Element(Kind.CODE, 0, 0, bits));
    }
  }

  private void keep(BitField field) {
    if (fields.size() == FIELDS_MAX) {
      throw new UnreadableMessage(
          "a report has more than " + FIELDS_MAX + " values" + UnreadableMessage.CONVERT);
    }
    if (!operators.inAppendix) {
      fields.add(field);
    }
  }

  /** Passes over a field. */
  private BitField locate(int descriptor, Element element) {
    boolean text = element.kind() == Kind.TEXT;
    int start = advance(element.bits());
    int incrementBits = 0;
    if (message.isCompressed) {
      incrementBits = (int) message.bits(advance(BitField.WIDTH_BITS), BitField.WIDTH_BITS);
      incrementBits *= text ? 8 : 1;
      advance(incrementBits * message.subsets);
    }
    if (element.bits() < 1
        || (!text && Math.max(element.bits(), incrementBits) > NUMBER_BITS_MAX)) {
      throw UnreadableMessage.damaged(
          "descriptor %06d has an impossible width".formatted(descriptor));
    }
    return new BitField(descriptor, element, start, incrementBits);
  }

  /** Returns the position before the move. */
  private int advance(int bits) {
    if (bits > message.dataBits - position) {
      throw mismatch("shorter");
    }
    int start = position;
    position += Math.max(0, bits);
    return start;
  }

  private void step(int count) {
    long before = stepsLeft;
    stepsLeft -= count;
    if (stepsLeft < 0) {
      throw UnreadableMessage.damaged("it describes far more values than its data can hold");
    }
    if (before / STEPS_PER_CHECKPOINT != stepsLeft / STEPS_PER_CHECKPOINT) {
      checkpoint.run();
    }
  }

  private UnreadableMessage mismatch(String comparison) {
    return new UnreadableMessage(
        "its data is %s than its descriptors require in WMO's tables of version %d: it is damaged or needs other tables"
            .formatted(comparison, message.tableVersion));
  }

  private static UnreadableMessage unsupported(int descriptor) {
    return new UnreadableMessage(
        "descriptor %06d is not supported".formatted(descriptor) + UnreadableMessage.CONVERT);
  }
}
