package org.mesohub.format.table.mapping;

import java.time.ZoneOffset;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What the times of a mapped table mean.
 *
 * @param seconds the table's interval; 0 if unstated
 * @param hoursColumn the column with each row's interval in hours; empty for none
 * @param periodic the columns whose values cover that interval
 * @param isDaily whether each row summarizes its date or month, in all columns
 * @param isDated whether the times stand for dates; a summary's time of day is then ignored
 * @param marksStart whether a time is the start of the interval
 * @param midnightEndsDate whether 00:00 stands for 24:00
 * @param isStandardTime whether the clock ignores daylight saving time
 * @param formerZone the offset of the times before {@code formerUntilYear}; null for none
 */
public record TimeConvention(
    int seconds,
    String hoursColumn,
    Set<String> periodic,
    boolean isDaily,
    boolean isDated,
    boolean marksStart,
    boolean midnightEndsDate,
    boolean isStandardTime,
    @Nullable ZoneOffset formerZone,
    int formerUntilYear) {}
