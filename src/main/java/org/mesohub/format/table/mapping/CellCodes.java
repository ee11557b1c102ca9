package org.mesohub.format.table.mapping;

import java.util.List;
import java.util.Map;

/**
 * The codes that change the meaning of a mapped value. Empty means unstated.
 *
 * @param flag the pattern of the column with a value's quality flag
 * @param traceFlag the pattern of the column whose flag can mark a trace
 * @param traceFlags the flags that do
 * @param traces by column, the numbers that stand for a trace
 * @param zeros by column, the numbers that stand for zero
 */
public record CellCodes(
    String flag,
    String traceFlag,
    List<String> traceFlags,
    Map<String, List<String>> traces,
    Map<String, List<String>> zeros) {}
