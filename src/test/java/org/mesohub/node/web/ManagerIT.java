package org.mesohub.node.web;

import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * The tasks of a network manager who has only a browser. They share a node, so those that change
 * its data or its clock come last.
 */
@Tag("long")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ManagerIT {
  @RegisterExtension static final Chromium CHROMIUM = new Chromium();
  private static ManagedNode node;

  @BeforeAll
  static void start(@TempDir Path folder) throws Exception {
    node = new ManagedNode(CHROMIUM, folder);
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  @Test
  @Order(1)
  void firstUpload() throws Exception {
    try (User user = node.signIn(ManagedNode.MANAGER, "desktop")) {
      new UploadTasks(node, user).firstUpload();
    }
  }

  @Test
  @Order(3)
  @Tag("thorough")
  void severalStationsOnAChart() throws Exception {
    ChartTasks.severalStations(node, "desktop");
    ChartTasks.severalStations(node, "phone");
  }

  @Test
  @Order(4)
  @Tag("thorough")
  void monthlyReport() throws Exception {
    PublishingTasks.monthlyReport(node);
  }

  @Test
  @Order(5)
  @Tag("thorough")
  void degreeDaysAndEt0() throws Exception {
    ChartTasks.degreeDaysAndEt0(node);
  }

  @Test
  @Order(6)
  @Tag("thorough")
  void excelForAJournalist() throws Exception {
    new WorkbookTasks(node).excelForAJournalist();
  }

  @Test
  @Order(6)
  @Tag("thorough")
  void rainOnTheMap() throws Exception {
    new WorkbookTasks(node).rainOnTheMap();
  }

  @Test
  @Order(7)
  @Tag("thorough")
  void embed() throws Exception {
    PublishingTasks.embed(node);
  }

  @Test
  @Order(10)
  void calibrate() throws Exception {
    new StationTasks(node).calibrate();
  }

  @Test
  @Order(11)
  @Tag("thorough")
  void silenceForMaintenance() throws Exception {
    new StationTasks(node).silenceForMaintenance("desktop");
    new StationTasks(node).silenceForMaintenance("phone");
  }

  @Test
  @Order(12)
  @Tag("thorough")
  void fillAGapFromAFile() throws Exception {
    try (User user = node.withVlinder().signIn(ManagedNode.MANAGER, "desktop")) {
      new UploadTasks(node, user).fillAGap();
    }
  }

  @Test
  @Order(13)
  @Tag("thorough")
  void moveAStation() throws Exception {
    new StationTasks(node).move();
  }

  @Test
  @Order(14)
  void alertForFrost() throws Exception {
    new AlertTasks(node).frost();
  }

  @Test
  @Order(14)
  @Tag("thorough")
  void alertKeepsItsOtherKeysInAnEdit() throws Exception {
    new AlertTasks(node).editKeepsOtherKeys();
  }

  @Test
  @Order(15)
  @Tag("thorough")
  void alertForHeavyRain() throws Exception {
    new AlertTasks(node).heavyRain();
  }

  @Test
  @Order(16)
  @Tag("thorough")
  void addStationAndConsole() throws Exception {
    new ConsoleTasks(node).addStationAndConsole();
  }

  @Test
  @Order(17)
  void readAndWriteAccess() throws Exception {
    new PeopleTasks(node).giveAndRevokeAccess();
  }

  @Test
  @Order(2)
  @Tag("thorough")
  void seeWhichAreDown() throws Exception {
    new AttentionTasks(node).seeWhichAreDown();
  }

  @Test
  @Order(8)
  void reviewFindings() throws Exception {
    new AttentionTasks(node).reviewFindings();
  }

  @Test
  @Order(9)
  void flagAPastPeriod() throws Exception {
    new AttentionTasks(node).flagAPastPeriod();
  }

  @Test
  @Order(18)
  void messagesInEverydayWords() throws Exception {
    try (User user = node.withInmet().signIn(ManagedNode.MANAGER, "desktop")) {
      var tasks = new WordingTasks(user);
      tasks.argumentsAreInTheReadersTerms();
      tasks.remediesAreThoseOfThePages();
      tasks.otherTextsStayAsTheyAre();
      tasks.anErrorIsAssignedToItsControl();
      tasks.warningsOfReadsAreShownWithoutMovingThePage();
    }
  }

  @Test
  @Order(18)
  @Tag("thorough")
  void helpInThePages() throws Exception {
    try (User user = node.signIn(ManagedNode.MANAGER, "desktop")) {
      user.press("Upload").sees("preview").follow("Help");
      user.browser().awaitText(":target", "Upload");
      user.browser().click(":target"); // fails if anything covers it
      user.look("help");
      user.press("Contents").press("Alerts").sees("webhook");
    }
  }
}
