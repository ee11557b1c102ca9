package org.mesohub.node.web;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.tukaani.xz.XZInputStream;

/** JFK's official files up to an instant, and the figures that follow from them. */
final class SiteOracle {
  /** Makes 30 December 2020 the last day of 2022. */
  private static final int SHIFT_DAYS = 731;

  private static final String REPORT_COLUMNS =
      "station,valid,tmpf,dwpf,relh,drct,sknt,p01i,alti,mslp,gust";

  /** By heading; the time is shifted. */
  final List<Map<String, String>> reports = new ArrayList<>();

  final List<Map<String, String>> days = new ArrayList<>();

  SiteOracle(Path reportFile, Path dailyFile, Instant end) throws IOException {
    for (Map<String, String> row : rows(reportFile)) {
      Instant time = time(row).plus(Duration.ofDays(SHIFT_DAYS));
      if (time.isBefore(end) && time.isAfter(end.minus(Duration.ofDays(63)))) {
        row.put("valid", time.toString().substring(0, 16).replace('T', ' '));
        reports.add(row);
      }
    }
    LocalDate today = LocalDate.ofInstant(end, ZoneOffset.UTC);
    rows(dailyFile).stream()
        .filter(row -> LocalDate.parse(row.get("DATE")).isBefore(today))
        .forEach(days::add);
  }

  private static List<Map<String, String>> rows(Path file) throws IOException {
    try (InputStream in = new XZInputStream(Files.newInputStream(file))) {
      List<String[]> lines =
          new String(in.readAllBytes(), UTF_8)
              .lines()
              .map(line -> line.replace(", NY", " NY").replace("\"", "").split(",", -1))
              .toList();
      var rows = new ArrayList<Map<String, String>>();
      for (String[] cells : lines.subList(1, lines.size())) {
        var row = new HashMap<String, String>();
        for (int i = 0; i < cells.length; i++) {
          row.put(lines.get(0)[i], cells[i].strip());
        }
        rows.add(row);
      }
      return rows;
    }
  }

  static Instant time(Map<String, String> report) {
    return LocalDateTime.parse(report.get("valid").replace(' ', 'T')).toInstant(ZoneOffset.UTC);
  }

  private static byte[] file(List<Map<String, String>> rows, String headings) {
    return rows.stream()
        .map(row ->
            List.of(headings.split(",", -1)).stream()
                .map(row::get)
                .collect(Collectors.joining(",")))
        .collect(Collectors.joining("\n", headings + "\n", "\n"))
        .getBytes(UTF_8);
  }

  byte[] reportFile() {
    return file(reports, REPORT_COLUMNS);
  }

  byte[] dailyFile() {
    return file(days, "STATION,NAME,DATE,PRCP,TMAX,TMIN");
  }

  double last(String heading) {
    return Double.parseDouble(reports.get(reports.size() - 1).get(heading));
  }

  /** The values of a heading on the dates, such as 2022-12-01, that pass a test. */
  double[] daily(String heading, Predicate<String> dates) {
    return days.stream()
        .filter(day -> dates.test(day.get("DATE")) && !day.get(heading).isEmpty())
        .mapToDouble(day -> Double.parseDouble(day.get(heading)))
        .toArray();
  }

  /** The routine reports of a period that pass a test of their temperature in °F. */
  long hours(Instant from, Instant to, Predicate<Double> temperature) {
    return reports.stream()
        .filter(one -> one.get("valid").endsWith(":51") && !one.get("tmpf").equals("M"))
        .filter(one -> time(one).isAfter(from) && time(one).isBefore(to))
        .filter(one -> temperature.test(Double.parseDouble(one.get("tmpf"))))
        .count();
  }
}
