package org.mesohub.input.ingest.session;

import java.nio.charset.Charset;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.mesohub.api.settings.RecordedTable;
import org.mesohub.api.settings.SensorStore;
import org.mesohub.format.Encodings;
import org.mesohub.format.FormatReaders;
import org.mesohub.format.Recall;

/**
 * Finds the encoding that was stated for earlier files of a table. Records are found by their
 * headings and network, which depend on the encoding, so each table's own is tried.
 *
 * @param permitted the networks whose records the put may use
 * @param network that of rows which name none
 * @param station likewise; empty for none
 */
record RecordedEncoding(
    SensorStore records, Predicate<String> permitted, String network, String station) {
  private static final Pattern WORD = Pattern.compile("[\\p{L}\\p{N}]+");

  /**
   * @param words those that a text of the table has
   */
  private record Candidate(Set<String> words, Charset encoding) {}

  /** That of the table with the most words, among those whose words are all in a text's head. */
  Optional<Charset> of(byte[] head) {
    Map<Charset, Set<String>> texts = new HashMap<>();
    return records.tables().stream()
        .flatMap(table -> candidate(table).stream())
        .filter(one ->
            texts
                .computeIfAbsent(one.encoding, in -> words(new String(head, in)))
                .containsAll(one.words))
        .max(Comparator.comparingInt(one -> one.words.size()))
        .map(Candidate::encoding);
  }

  private Optional<Candidate> candidate(RecordedTable table) {
    String own = records.network(table);
    List<String> headings = table.answer().getHeadingsList();
    boolean isDefault = own.equals(network);
    if (!permitted.test(own) || !(isDefault || FormatReaders.namesNetworks(headings))) {
      return Optional.empty();
    }
    return Encodings.named(
            table.latestSetting(Recall.ENCODING, records.current(own).apply(station)))
        // The encodings of Unicode are recognized in each file.
        .filter(encoding -> !encoding.name().startsWith("UTF-"))
        .map(encoding ->
            new Candidate(
                words(String.join(" ", headings) + " " + (isDefault ? "" : own)), encoding));
  }

  private static Set<String> words(String text) {
    return WORD.matcher(text.toLowerCase(Locale.ROOT))
        .results()
        .map(MatchResult::group)
        .collect(Collectors.toSet());
  }
}
