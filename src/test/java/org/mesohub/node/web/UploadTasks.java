package org.mesohub.node.web;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.mesohub.SharedData;

/** The manager's tasks on the Upload and History pages. */
record UploadTasks(ManagedNode node, User user) {
  static final String PICKER = "Drop a file here, or choose one";
  private static final String READY = "then store the file";

  void firstUpload() throws Exception {
    user.sees("No stations yet", "Add station", "Read the guide").press("Upload a file");
    Path file = node.vlinderFile();
    String rows = String.format(Locale.ROOT, "%,d", Files.readAllLines(file).size() - 1);
    storeTheRainCounterAsAmounts(file, rows);
    user.press("Map").sees("A station needs a position").press("Upload a list of stations");
    storeTheStationList();
    replaceTheAmounts(file, rows);

    user.chooseFile(PICKER, node.inmetFile()).sees("26 stations", READY);
    user.fill("Network", "inmet").press("Store");
    user.sees("Stored inmet.zip", "inmet/A6", "Named 26 stations");
  }

  private void storeTheRainCounterAsAmounts(Path file, String rows) throws Exception {
    user.chooseFile(PICKER, file).fill("Network", "Vlinder");
    user.browser().press("Enter");
    user.choose("Unit of Windsnelheid", "km/h").choose("Rukwind", "Wind gust (km/h)").sees(READY);
    assertThat(user.valueOf("Neerslagsom")).startsWith("Precipitation since");
    user.look("upload-questions");
    user.choose("Neerslagsom", "Precipitation (mm)").sees("unless you are sure", READY);
    user.press("Store").sees("Stored vlinder.csv", "New " + rows, "No position", "No time zone");
  }

  private void storeTheStationList() throws Exception {
    user.chooseFile(PICKER, SharedData.file("qc/vlinder_stations.csv").toRealPath());
    user.press("Read it as a list of stations").choose("Station id", "Vlinder");
    user.choose("Name", "benaming").press("Continue");
    user.sees("Vlinder/vlinder01 Proefhoeve 50.980438 3.815763", READY).press("Store");
    user.sees("Stored vlinder_stations.csv", "No time zone").seesNo("No position");
  }

  private void replaceTheAmounts(Path file, String rows) throws Exception {
    user.chooseFile(PICKER, file).sees("Read as the earlier files", "Unchanged " + rows);
    user.choose("Neerslagintensiteit", "Not stored");
    user.choose("Neerslagsom", "Precipitation since 00 UTC").sees("press Replace", READY);
    user.press("Replace…").sees(rows + " rows will be removed").press("Replace");
    user.sees("Stored vlinder.csv", "New " + rows, "No time zone").look("upload-receipt");
    assertThat(
            node.get(
                "/stats.csv?station=Vlinder/vlinder01&var=rain&stat=sum&from=2022-12-28&to=2022-12-29"))
        .contains(",mm,10.6,");
  }

  void fillAGap() throws Exception {
    List<String> lines = Files.readAllLines(node.vlinderFile());
    Stream<String> day = lines.stream().filter(line -> line.matches(".*,2022-12-25,.*,vlinder02"));
    Path card =
        Files.write(
            node.folder.resolve("card.csv"), Stream.concat(Stream.of(lines.get(0)), day).toList());
    String query =
        "/erddap/tabledap/network_Vlinder.csv?time,air_temperature,wind_speed,precipitation_since_0000_utc&station=%22vlinder02%22";
    String complete = node.get(query);
    long from = Instant.parse("2022-12-25T06:00:00Z").toEpochMilli() * 1_000;
    var sixHours =
        JsonObject.of(
            "stations",
            List.of("Vlinder/vlinder02"),
            "fromUs",
            from,
            "toUs",
            from + 6 * 3_600_000_000L);
    node.call("ObservationService/Delete", JsonObject.of("selection", sixHours));

    user.press("Upload").chooseFile(PICKER, card).sees("New 72 Corrected 0 Unchanged 216", READY);
    assertThat(user.valueOf("Network")).isEqualTo("Vlinder");
    user.seesNo("probably").press("Store").sees("Stored card.csv", "Vlinder/vlinder02");
    assertThat(node.get(query)).isEqualTo(complete);

    user.press("History").in("Deleted observations").sees("72 rows removed", "by ops");
    user.in("Uploaded card.csv").sees("72 rows added", "by manager").press("Undo…");
    user.sees("72 rows will be removed").press("Undo").sees("Undone: 72 rows removed");
    assertThat(node.get(query).lines().count()).isEqualTo(complete.lines().count() - 72);
    user.look("history").in("Undid “Uploaded card.csv”").press("Undo…");
    user.sees("72 rows will be restored").press("Undo").sees("Undone: 72 rows restored");
    assertThat(node.get(query)).isEqualTo(complete);
  }
}
