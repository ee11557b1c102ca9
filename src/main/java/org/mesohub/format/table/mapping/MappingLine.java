package org.mesohub.format.table.mapping;

import java.util.List;

/**
 * A line as it was written, so that it can become part of another mapping.
 *
 * @param key its left side, in lower case
 * @param columns those that it names
 * @param assigns whether it gives columns their use: a role, a variable, or none
 */
public record MappingLine(String text, String key, List<String> columns, boolean assigns) {}
