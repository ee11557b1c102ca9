package org.mesohub.input.ingest.session;

import java.nio.charset.Charset;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.mesohub.api.settings.RecordedTable;
import org.mesohub.format.Recall;
import org.mesohub.format.text.Utf8Input;

/**
 * Finds the encoding in which earlier files of a table were read. Records are found by their
 * headings, which depend on the encoding, so each table's own is tried.
 */
final class RecordedEncoding {
  private static final Pattern WORD = Pattern.compile("\\p{L}+");

  private record Candidate(List<String> words, Charset encoding) {}

  private RecordedEncoding() {}

  /**
   * That of the table with the most words in its headings, among those whose words are all in the
   * head of a text.
   *
   * @param station the put's, by its present id; empty if the rows name their stations
   */
  static Optional<Charset> of(List<RecordedTable> tables, String station, byte[] head) {
    Map<Charset, String> texts = new HashMap<>();
    return tables.stream()
        .flatMap(table ->
            Utf8Input.named(table.latestSetting(Recall.ENCODING, station))
                .map(encoding -> new Candidate(words(table), encoding))
                .stream())
        .filter(one -> {
          String text = texts.computeIfAbsent(one.encoding, in -> folded(new String(head, in)));
          return one.words.stream().allMatch(text::contains);
        })
        .max(Comparator.comparingInt(one -> one.words.size()))
        .map(Candidate::encoding);
  }

  private static List<String> words(RecordedTable table) {
    return WORD.matcher(folded(String.join(" ", table.answer().getHeadingsList())))
        .results()
        .map(MatchResult::group)
        .toList();
  }

  private static String folded(String text) {
    return text.toLowerCase(Locale.ROOT);
  }
}
