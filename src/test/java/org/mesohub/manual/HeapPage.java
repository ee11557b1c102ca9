package org.mesohub.manual;

import java.util.List;
import java.util.stream.Stream;
import org.mesohub.support.heap.HeapPlan;
import org.mesohub.support.heap.HeapPlan.Kind;

/** The shares of the heap. */
final class HeapPage {
  private static final long GIB = 1 << 30;

  private HeapPage() {}

  static String text() {
    return """
    # Shares of the heap

    Use these shares to find which limit a refused request (413 or 429) has reached, and how much heap (`-Xmx`) would lift it.
    [Sizing](../operations/sizing.md) helps to choose a heap.

    ## Parts

    The parts add up to one heap.

    %s
    ## Uses of the pool

    Each use has a ceiling of its own, and the pool limits their sum.

    %s
    ## Caches

    The caches shrink to what those uses leave of the pool.

    %s
    ## Single items

    %s\
    """
        .formatted(table(Kind.PART), table(Kind.POOLED), table(Kind.CACHE), table(Kind.LIMIT));
  }

  private static String table(Kind kind) {
    return Markdown.table(
        "use, share, MiB for each GiB, note",
        Stream.of(HeapPlan.values())
            .filter(use -> use.kind == kind)
            .map(use ->
                List.of(
                    use.label,
                    use.numerator + "/" + use.denominator,
                    String.valueOf(use.of(GIB) >> 20),
                    use.note)));
  }
}
