package org.mesohub.node.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.List;
import java.util.stream.DoubleStream;
import org.dhatim.fastexcel.reader.ReadableWorkbook;
import org.dhatim.fastexcel.reader.Row;

/** Hands out a workbook, and looks at the rain on the map. */
record WorkbookTasks(ManagedNode node) {
  void excelForAJournalist() throws Exception {
    try (User user = node.withInmet().withVlinder().signIn(ManagedNode.MANAGER, "desktop")) {
      user.browser().saveTo(node.folder);
      User form = user.press("Data").in("Workbook to hand out").choose("Stations", "All of inmet");
      List<Row> rows = download(form, "inmet-daily-2022-11-01-to-2022-11-30.xlsx");
      List<Row> days =
          rows.stream().filter(row -> row.getCellText(6).equals("inmet/A601")).toList();
      assertThat(days).hasSize(30);
      assertThat(days.get(0).getCellText(0)).isEqualTo("SEROPEDICA-ECOLOGIA AGRICOLA");
      assertThat(days.get(0).getCell(1).asDate()).isEqualTo("2022-11-01T00:00");
      assertThat(column(days, 2).max()).hasValue(34.2);
      assertThat(column(days, 2).filter(high -> high >= 30)).hasSize(13);
      assertThat(column(days, 4).sum()).isCloseTo(207.8, within(1e-6));

      form.choose("Stations", "All of Vlinder").press("Download workbook").sees("other dates");
      form.fill("First day", "2022-12-28").fill("Last day", "2022-12-30");
      rows = download(form, "Vlinder-daily-2022-12-28-to-2022-12-30.xlsx");
      assertThat(rows).hasSize(1 + 7 * 3);
      assertThat(rows.get(9).getCellText(0)).isEqualTo("Watersportbaan");
      assertThat(rows.get(9).getCellText(5)).contains("High unreviewed", "Rain unreviewed");
      assertThat(rows.get(1).getCellText(4)).isEqualTo("10.6");
      assertThat(rows.get(1).getCellText(5)).isEmpty();

      user.choose("Whole network", "Vlinder").press("Download csv");
      user.browser()
          .eventually(() ->
              assertThat(node.folder.resolve("mesohub.csv"))
                  .content()
                  .contains("vlinder01", "vlinder28")
                  .doesNotContain("A601"));
      user.look("workbook");
    }
  }

  private List<Row> download(User form, String name) throws Exception {
    form.press("Download workbook").sees(name);
    return form.browser()
        .eventually(() -> {
          assertThat(node.folder.resolve(name)).isNotEmptyFile();

          try (var book = new ReadableWorkbook(node.folder.resolve(name).toFile())) {
            return book.getFirstSheet().read();
          }
        });
  }

  private static DoubleStream column(List<Row> rows, int index) {
    return rows.stream().mapToDouble(row -> row.getCell(index).asNumber().doubleValue());
  }

  /** The totals are those of the files: VLINDER's counters, and INMET's hourly amounts. */
  void rainOnTheMap() throws Exception {
    try (User user = node.withInmet().withVlinder().signIn(ManagedNode.MANAGER, "desktop")) {
      user.choose("Network", "Vlinder").choose("Variable", "Rain in 7 days");
      // At a chosen time, suspect and silent stations have their values and ranks.
      user.sees("Totals up to", "2022-12-31 19:30 UTC").press("−1 h").sees("18:30 UTC");
      user.press("+1 h").sees("19:30 UTC", "Highest 31.6 Kluizen", "Lowest 4.2").look("map-town");
      user.choose("Network", "inmet").choose("Variable", "Rain in 24 hours");
      // A619 lacks an hour, and A659 ten.
      user.sees("Highest 120", "Lowest 0", "2 with gaps").look("map-rain");
    }
  }
}
