package org.mesohub.format.table.mapping;

import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * How a producer's files are recognized, and which of their parts are read. Empty means unstated.
 *
 * @param about one line for lists of formats
 * @param matches each must match the beginning of one of the first lines
 * @param question why a recognized file cannot be read without the sender's help
 * @param note what the sender should know
 * @param warning what the sender should check
 * @param warnIf must occur in the headings, joined by tabs, for the warning; null for always
 * @param members the patterns of the only archive members to read
 * @param skippedMembers the patterns of archive members that are no data
 * @param hasOptionalColumns whether the table may lack the columns of variables
 * @param detectsColumns whether the mapping only corrects some columns of a detected table
 * @param kept the patterns of further columns that are stored under their own names
 * @param ignored the exceptions from those
 * @param emptyAfter the column after which a row without observations may end
 * @param stationDigits by column of the station, the least digits of a numeric id
 * @param stationPrefix what is removed from the beginning of ids
 * @param headingLines the lines over which each heading is spread
 * @param isHeadingContinued whether the lines without values below the heading belong to it
 */
public record SourceRules(
    String about,
    List<Pattern> matches,
    String question,
    String note,
    String warning,
    @Nullable Pattern warnIf,
    List<String> members,
    List<String> skippedMembers,
    boolean hasOptionalColumns,
    boolean detectsColumns,
    List<String> kept,
    List<String> ignored,
    String emptyAfter,
    List<Integer> stationDigits,
    String stationPrefix,
    int headingLines,
    boolean isHeadingContinued) {
  public boolean warnsOf(List<String> headings) {
    return !warning.isEmpty()
        && (warnIf == null || warnIf.matcher(String.join("\t", headings)).find());
  }

  public boolean skipsMember(String name) {
    return Glob.matchesAny(skippedMembers, name)
        || (!members.isEmpty() && !Glob.matchesAny(members, name));
  }
}
