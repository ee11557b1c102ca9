package org.mesohub.http.wire.report;

import static org.mesohub.http.wire.table.HtmlWriter.escaped;

import java.nio.charset.StandardCharsets;
import java.util.List;
import org.mesohub.weather.report.Report;
import org.mesohub.weather.report.Report.Cell;
import org.mesohub.weather.report.Report.Table;

/** Renders a report as one self-contained page without scripts, for paper and for phones. */
public final class ReportHtml {
  public static final String MEDIA_TYPE = "text/html; charset=utf-8";

  /** The first style is of the document, and the page {@code #/report} nests the second. */
  private static final String HEAD =
      """
      <!DOCTYPE html>
      <html lang="en">
      <head>
      <meta charset="utf-8">
      <meta name="viewport" content="width=device-width, initial-scale=1">
      <meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">
      <style>
      @page { margin: 9mm 10mm; }
      html { font-size: 13px; }
      @media print { html { font-size: 9.6px; } }
      </style>
      <style>
      .report { max-width: 72rem; margin: 2rem auto; padding: 0 1rem; box-sizing: content-box; font: 1rem/1.25 Helvetica, Arial, sans-serif; color: #16202a; background: #fff; print-color-adjust: exact; overflow-wrap: anywhere; }
      header { display: flex; flex-wrap: wrap; justify-content: space-between; align-items: baseline; gap: .1rem 2rem; padding-bottom: .4rem; border-bottom: 2px solid #1d4e79; }
      h1, h2, p { margin: 0; }
      h1 { font-size: 1.9rem; }
      h2 { font-size: 1.5rem; color: #1d4e79; }
      header p { flex-basis: 100%; }
      .warning { margin-top: .5rem; padding: .2rem .6rem; border-left: 3px solid #b3541e; background: #fdf1e6; font-weight: bold; }
      .summaries { display: flex; align-items: start; gap: 2rem; }
      .summaries table { flex: auto; width: auto; }
      table { width: 100%; margin-top: .6rem; border-collapse: collapse; font-variant-numeric: tabular-nums; white-space: nowrap; break-inside: avoid; }
      caption { padding-bottom: .15rem; font-size: 1.1rem; font-weight: bold; text-align: left; color: #1d4e79; }
      th, td { padding: .04rem .45rem; font-weight: normal; text-align: right; }
      tr > :first-child { text-align: left; }
      thead { background: #e3ebf3; }
      thead [colspan] { font-weight: bold; text-align: center; }
      tbody tr:nth-child(even) { background: #f3f6f9; }
      colgroup + colgroup { border-left: 1px solid #b8c4d0; }
      tfoot { border-top: 1px solid #16202a; border-bottom: 1px solid #b8c4d0; }
      tfoot tr:first-child > *, .record { font-weight: bold; }
      .record { background: #ffe9a8; }
      svg { display: block; width: 100%; margin-top: .7rem; font-size: 9px; fill: #44525f; }
      svg .title { font-weight: bold; fill: #1d4e79; }
      .middle { text-anchor: middle; }
      .end { text-anchor: end; }
      .grid { fill: #b8c4d0; }
      .normal { fill: #8fa3b5; opacity: .3; }
      .temperature { fill: #b8432f; }
      .precipitation { fill: #2670b0; }
      dl { display: grid; grid-template-columns: max-content 1fr; gap: .1rem .8rem; margin: .7rem 0 0; font-size: .9rem; }
      dt { font-weight: bold; }
      dd { margin: 0; }
      .columns { display: contents; }
      svg.narrow { display: none; }
      @media print { .report { max-width: none; margin: 0; padding: 0; line-height: 1.15; } }
      @media screen {
      .summaries { flex-wrap: wrap; row-gap: 0; }
      .summaries table { width: 100%; }
      .columns { display: block; flex: auto; overflow-x: auto; }
      thead { white-space: normal; overflow-wrap: normal; }
      }
      @media screen and (max-width: 960px) {
      .report { margin: 1rem auto; line-height: 1.4; }
      table { margin-top: 1.2rem; }
      caption span { position: sticky; left: 0; }
      th, td { padding: .25rem .4rem; }
      tbody tr, tfoot tr { background: #fff; }
      thead tr { background: #e3ebf3; }
      tr > :first-child { position: sticky; left: 0; background: inherit; }
      dl { display: block; font-size: 1rem; }
      dt { margin-top: .5rem; }
      }
      @media screen and (max-width: 560px) {
      h1 { font-size: 1.6rem; }
      h2 { font-size: 1.3rem; }
      tr > :first-child { white-space: normal; overflow-wrap: normal; }
      .summaries tbody th { min-width: 9rem; }
      .wide caption span::after { content: " · swipe for more columns"; font-size: 1rem; font-weight: normal; color: #44525f; }
      svg { display: none; }
      svg.narrow { display: block; max-width: 30rem; margin-top: 1.2rem; }
      }
      </style>
      """;

  /** A table with more is likely to scroll on a phone. */
  private static final int PHONE_COLUMNS = 6;

  private final StringBuilder html = new StringBuilder(HEAD);

  private ReportHtml() {}

  public static byte[] of(Report report) {
    var page = new ReportHtml();
    page.write(report);
    return page.html.toString().getBytes(StandardCharsets.UTF_8);
  }

  private void write(Report report) {
    List<String> heading = report.heading();
    element("title", "", heading.get(0) + ": " + heading.get(1));
    html.append("\n</head>\n<body class=\"report\">\n<header>");
    for (int i = 0; i < heading.size(); i++) {
      element(i < 2 ? "h" + (i + 1) : "p", "", heading.get(i));
    }
    html.append("</header>\n<main>\n");
    report.warnings().forEach(text -> element("p", " class=\"warning\"", text));
    html.append("<div class=\"summaries\">\n");
    report.summaries().forEach(this::table);
    html.append("</div>\n").append(ReportChart.svg(report)).append('\n');
    report.details().forEach(this::table);
    html.append("<dl>\n");
    for (Report.Note note : report.notes()) {
      element("dt", "", note.topic());
      element("dd", "", note.text());
      html.append('\n');
    }
    html.append("</dl>\n</main>\n</body>\n</html>\n");
  }

  private void table(Table table) {
    String title = escaped(table.title());
    html.append("<div class=\"columns" + (table.headings().size() > PHONE_COLUMNS ? " wide" : ""));
    html.append("\" tabindex=\"0\" role=\"group\" aria-label=\"" + title + "\">");
    html.append("<table><caption><span>" + title + "</span></caption>");
    List<Integer> groups = table.groups();
    groups.forEach(
        first -> html.append("<colgroup span=\"" + table.span(first) + "\"></colgroup>"));
    html.append("\n<thead>");
    if (groups.size() > 1) {
      html.append("<tr>");
      for (int first : groups) {
        heading(" colspan=\"" + table.span(first) + "\"", table.headings().get(first).group());
      }
      html.append("</tr>\n");
    }
    html.append("<tr>");
    table.headings().forEach(one -> heading("", one.name()));
    html.append("</tr></thead>\n");
    rows("tbody", table.body());
    rows("tfoot", table.footer());
    html.append("</table></div>\n");
  }

  private void heading(String attributes, String text) {
    element(text.isEmpty() ? "td" : "th", attributes, text);
  }

  private void rows(String section, List<Report.Row> rows) {
    if (rows.isEmpty()) {
      return;
    }
    html.append("<" + section + ">\n");
    for (Report.Row one : rows) {
      List<Cell> row = one.cells();
      html.append("<tr>");
      element("th", " scope=\"row\"", row.get(0).text());
      for (Cell cell : row.subList(1, row.size())) {
        element("td", cell.isRecord() ? " class=\"record\"" : "", cell.text());
      }
      html.append("</tr>\n");
    }
    html.append("</" + section + ">");
  }

  private void element(String name, String attributes, String text) {
    html.append("<" + name + attributes + ">" + escaped(text) + "</" + name + ">");
  }
}
