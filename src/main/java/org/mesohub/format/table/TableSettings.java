package org.mesohub.format.table;

import java.time.ZoneId;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.text.LineRules;

/**
 * What the sender states about a table, by options or in a mapping. Null and empty mean unstated.
 *
 * @param station station of rows that name none
 * @param network network of rows that name none
 * @param zone zone of times without an offset
 * @param timeFormat pattern or keyword of the times
 * @param decimal the decimal mark
 * @param missing words and numbers for a missing value, in all columns
 * @param separator between cells
 * @param lines the lines to skip, and their fixed widths
 */
public record TableSettings(
    String station,
    String network,
    @Nullable ZoneId zone,
    String timeFormat,
    @Nullable Character decimal,
    List<String> missing,
    @Nullable Character separator,
    LineRules lines) {}
