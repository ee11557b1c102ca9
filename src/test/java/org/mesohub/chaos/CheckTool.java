package org.mesohub.chaos;

import java.nio.file.Path;
import java.util.List;

/**
 * Checks a recorded history: the file is the only argument. Ends with 1 when something is wrong.
 */
final class CheckTool {
  private CheckTool() {}

  public static void main(String[] args) throws Exception {
    List<Op> history = HistoryFile.read(Path.of(args[0]));
    Verdict verdict = HistoryChecker.check(history);
    System.out.println(verdict);
    System.out.println(new ReadLatency(history));
    System.exit(verdict.isGood() ? 0 : 1);
  }
}
