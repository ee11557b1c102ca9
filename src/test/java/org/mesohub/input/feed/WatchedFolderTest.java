package org.mesohub.input.feed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.input.feed.WatchedFolder.Found;

class WatchedFolderTest {
  @TempDir Path folder;
  private final List<String> told = new ArrayList<>();

  private void write(String name, String text, long seconds) throws IOException {
    Path file = folder.resolve(name);
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
    Files.setLastModifiedTime(file, FileTime.fromMillis(1_000 * seconds));
  }

  private static List<String> names(List<Found> files) {
    return files.stream().map(file -> file.path().toString()).toList();
  }

  @Test
  void a_file_is_ready_when_it_is_the_same_at_two_looks() throws IOException {
    var watched = new WatchedFolder(folder, told::add);
    write("b", "1", 20);
    write("deep/er/a", "1", 10);
    write(".hidden", "1", 10);
    write("c.part", "1", 10);
    assertThat(watched.look()).isEmpty();
    write("b", "12", 20);
    write("late", "1", 5);
    assertThat(names(watched.look())).containsExactly("deep/er/a");
    assertThat(names(watched.look())).containsExactly("late", "deep/er/a", "b");
    Files.delete(folder.resolve("late"));
    assertThat(names(watched.look())).containsExactly("deep/er/a", "b");
  }

  @Test
  void a_folder_on_another_disk_is_looked_into() throws IOException {
    write("disk/a", "1", 10);
    Path link = Files.createSymbolicLink(folder.resolve("incoming"), folder.resolve("disk"));
    var watched = new WatchedFolder(link, told::add);
    watched.look();
    List<Found> found = watched.look();
    assertThat(names(found)).containsExactly("a");
    assertThat(watched.move(found.get(0), WatchedFolder.DONE, "")).isTrue();
    assertThat(folder.resolve("disk/done/a")).exists();
  }

  @Test
  void a_subfolder_that_cannot_be_read_is_left_out_and_told_once() throws IOException {
    write("a", "1", 10);
    write("lost+found/b", "1", 10);
    Path closed = folder.resolve("lost+found");
    Files.setPosixFilePermissions(closed, Set.of());
    try {
      assumeFalse(Files.isReadable(closed), "root reads everything");
      var watched = new WatchedFolder(folder, told::add);
      watched.look();
      assertThat(names(watched.look())).containsExactly("a");
      assertThat(told).containsExactly("lost+found: skipped because it cannot be read");
    } finally {
      Files.setPosixFilePermissions(closed, PosixFilePermissions.fromString("rwx------"));
    }
  }

  @Test
  void a_file_that_was_written_to_while_it_was_sent_is_taken_again() throws IOException {
    var watched = new WatchedFolder(folder, told::add);
    write("a", "1", 10);
    watched.look();
    Found sent = watched.look().get(0);
    write("a", "1 and more", 11);
    watched.move(sent, WatchedFolder.DONE, "");
    assertThat(folder.resolve("a")).hasContent("1 and more");
    watched = new WatchedFolder(folder, told::add); // as after a restart
    watched.look();
    Found whole = watched.look().get(0);
    assertThat(watched.isLater(whole)).isTrue();
    watched.move(whole, WatchedFolder.DONE, "");
    assertThat(watched.isLater(whole)).isFalse();
    assertThat(folder.resolve("done/a")).hasContent("1 and more");
    assertThat(new WatchedFolder(folder, told::add).isLater(whole)).isFalse();
  }

  @Test
  void a_file_that_went_before_it_was_finished_has_nothing_to_do_with_the_next_of_its_name()
      throws IOException {
    var watched = new WatchedFolder(folder, told::add);
    write("a", "1", 10);
    watched.look();
    Found sent = watched.look().get(0);
    write("a", "1 and more", 11);
    watched.move(sent, WatchedFolder.DONE, "");
    Files.delete(folder.resolve("a"));
    watched.look();
    write("a", "2", 12);
    watched.look();
    assertThat(watched.isLater(watched.look().get(0))).isFalse();
  }

  @Test
  void what_is_moved_keeps_its_path_and_never_takes_the_place_of_another() throws IOException {
    var watched = new WatchedFolder(folder, told::add);
    for (int i = 0; i < 2; i++) {
      write("deep/a", "text" + i, 10);
      watched.look();
      watched.move(watched.look().get(0), WatchedFolder.FAILED, i == 0 ? "" : "no rows");
      assertThat(watched.isEmpty()).isTrue();
    }
    assertThat(folder.resolve("failed/deep/a")).hasContent("text0");
    assertThat(folder.resolve("failed/deep/a~2")).hasContent("text1");
    assertThat(folder.resolve("failed/deep/a~2.reason.txt")).hasContent("no rows");
    watched.look();
    assertThat(watched.look()).isEmpty();
  }

  @Test
  void the_same_file_has_the_same_name_after_a_restart_and_another_one_has_not()
      throws IOException {
    write("a", "1", 10);
    write("b", "1", 10);
    var first = new WatchedFolder(folder, told::add);
    first.look();
    var second = new WatchedFolder(folder, told::add);
    second.look();
    List<String> names = first.look().stream().map(Found::name).toList();
    assertThat(second.look().stream().map(Found::name).toList()).isEqualTo(names);
    assertThat(names).doesNotHaveDuplicates();
  }
}
