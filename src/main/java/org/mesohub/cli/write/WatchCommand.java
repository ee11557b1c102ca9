package org.mesohub.cli.write;

import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.config.Units;
import org.mesohub.cli.Console;
import org.mesohub.cli.client.CallException;
import org.mesohub.cli.client.NodeClient;
import org.mesohub.cli.client.Retries;
import org.mesohub.cli.object.MediaTypes;
import org.mesohub.cli.object.UploadAttempt;
import org.mesohub.cli.option.ClientCommand;
import org.mesohub.cli.terminal.CliException;
import org.mesohub.cli.terminal.ExitCode;
import org.mesohub.cli.terminal.Numbers;
import org.mesohub.input.feed.Receipts;
import org.mesohub.input.feed.WatchedFolder;
import org.mesohub.input.feed.WatchedFolder.Found;
import org.mesohub.input.feed.WatchedFolder.Stored;
import org.mesohub.proto.v1.DeleteObjectRequest;
import org.mesohub.proto.v1.ObjectServiceGrpcClient;
import org.mesohub.proto.v1.Preview;
import org.mesohub.proto.v1.PutHeader;
import org.mesohub.proto.v1.PutObjectHeader;
import org.mesohub.proto.v1.PutObjectResponse;
import org.mesohub.proto.v1.PutResponse;
import org.mesohub.proto.v1.PutToken;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Puts every file that appears in a folder, or every line that is appended to a file. */
@Command(
    name = "watch",
    description = {
      "Put every file that appears in a folder or its subfolders, once it has stopped growing.",
      "Stored files move to DIR/done, rejected files to DIR/failed with the reason beside them."
          + " Safe to stop at any time: no file is stored twice.",
      "With --follow, files stay where they are, and lines are stored as they are appended."
    })
public final class WatchCommand extends ClientCommand {
  /** Tokens expire after a day; then this says that the file was stored before. */
  private static final String EXPIRED = "FAILED_PRECONDITION";

  private static final String LOCK = ".mesohub-watch";

  /** How far the clock of a file server may be behind. */
  private static final long CLOCK_SKEW_MICROS = TimeUnit.MINUTES.toMicros(10);

  /** What files hold. */
  enum As {
    /** Observations; what is none has failed. */
    rows,
    /** Any bytes: each file is an object under its path. */
    objects,
    /** Observations, and whatever has an unknown format as an object. */
    any
  }

  /** Rows of the last look that came without a position. */
  private long withoutPosition;

  /** Whether the last put had an old token, which says nothing about the puts since. */
  private boolean replayed;

  /** The last that was told. */
  private MissingPositionWarning unplaced = MissingPositionWarning.NONE;

  @Mixin PutOptionsGroup options = new PutOptionsGroup();

  @Parameters(
      arity = "1..*",
      paramLabel = "DIR",
      description = "Folder to watch; with --follow, any number of folders and files.")
  List<String> paths = List.of();

  @Option(
      names = "--follow",
      description =
          "Tail files that grow, through restarts, rotation and truncation, without moving them."
              + " Compressed and binary files are put whole.")
  boolean follow;

  @Option(
      names = "--state",
      paramLabel = "DIR",
      description =
          "With --follow: folder for the offsets (default: below XDG_STATE_HOME or"
              + " ~/.local/state, in mesohub/follow).")
  @Nullable Path state;

  @Option(
      names = "--as",
      paramLabel = "KIND",
      description =
          "rows (the default), objects (each file unparsed, with its path as id), or any: rows"
              + " for known formats, otherwise an object.")
  As as = As.rows;

  @Option(
      names = "--interval",
      paramLabel = "DURATION",
      description =
          "Polling interval; a file must stay unchanged for one interval (default: 2s; with"
              + " --follow 500ms).")
  @Nullable String interval;

  @Option(
      names = "--once",
      description = "Exit after processing the files that are in the folder now.")
  boolean once;

  public WatchCommand(Console console) {
    super(console);
  }

  @Override
  public Integer call() throws IOException {
    String every = interval != null ? interval : follow ? "500ms" : "2s";
    Duration pause =
        Units.duration(every)
            .filter(d -> !d.isZero())
            .orElseThrow(() ->
                CliException.usage("--interval " + every + ": expected a duration such as 2s"));
    checkMode();
    options.tellDoubts(console);
    options.header(""); // what is wrong with it is no file's fault
    if (follow) {
      try (NodeClient client = connection.connect(console)) {
        return new FollowRun(console, options, pause, state, once).run(client, paths);
      }
    }
    Path folder = Path.of(paths.get(0));
    try (FileChannel channel =
            FileChannel.open(
                folder.resolve(LOCK), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        FileLock lock = lock(channel);
        NodeClient client = connection.connect(console)) {
      if (lock == null) {
        throw CliException.refused("another mesohub watch is already watching " + folder);
      }
      var watched = new WatchedFolder(folder, console::message);
      var receipts =
          new Receipts(new NodeReceipts(client), folder.resolve(Receipts.FILE), console::message);
      if (receipts.newest() == 0 && as == As.rows) {
        receipts.addAll(receiptsOf(watched.stored()));
      }
      client.learnMembers();
      return watch(client, watched, receipts, pause);
    }
  }

  private void checkMode() {
    if (follow) {
      if (as != As.rows) {
        throw CliException.usage("--follow stores rows; it cannot be combined with --as " + as);
      }
      if (options.accept) {
        throw CliException.usage(
            "--accept with --follow could read each part of a file differently; run mesohub put --accept --remember on the file once instead");
      }
      if (options.header("").getReplace()) {
        throw CliException.usage(
            "--replace with --follow would delete a file's earlier lines with each new one; use"
                + " mesohub put --replace once instead");
      }
    } else if (state != null) {
      throw CliException.usage("--state requires --follow");
    } else if (paths.size() > 1) {
      throw CliException.usage("watch takes one folder; several folders or files require --follow");
    } else if (!Files.isDirectory(Path.of(paths.get(0)))) {
      throw CliException.usage(paths.get(0) + " is not a folder; to tail a file, add --follow");
    }
  }

  private static @Nullable FileLock lock(FileChannel channel) throws IOException {
    try {
      return channel.tryLock();
    } catch (OverlappingFileLockException e) {
      return null;
    }
  }

  /** One that cannot be read fails like one that is refused: the others are taken all the same. */
  private static InputStream open(Path file) throws IOException {
    try {
      return Files.newInputStream(file);
    } catch (AccessDeniedException e) {
      throw CliException.usage("cannot be read: " + e.getMessage());
    }
  }

  private static PutToken token(Found file) {
    return Receipts.token("watch-" + file.name(), Math.max(0, file.changedMicros()));
  }

  /** Receipts for the files that an earlier release stored, whose tokens the store still knows. */
  private static List<Receipts.Receipt> receiptsOf(List<Stored> files) {
    long now = Receipts.nowMicros();
    return files.stream()
        .filter(file -> file.found().changedMicros() > now - Receipts.VALID_MICROS)
        .map(file -> new Receipts.Receipt(Math.min(now, file.movedMicros()), token(file.found())))
        .toList();
  }

  /** Returns false while the store awaits its restore. */
  private boolean reconcile(NodeClient client, WatchedFolder watched, Receipts receipts)
      throws IOException {
    return receipts.reconcile(
        "the files in done are put again from there, but not files that were removed from it:"
            + " put copies of those",
        micros -> putAgain(client, watched, micros));
  }

  /** Files that the store still has are recognized by their tokens, and change nothing. */
  private void putAgain(NodeClient client, WatchedFolder watched, long afterMicros)
      throws IOException {
    for (Stored file : watched.stored()) {
      try {
        if (file.movedMicros() >= afterMicros - CLOCK_SKEW_MICROS) {
          put(client, file.found(), file.at(), false);
        }
      } catch (CallException | CliException | NoSuchFileException e) {
        if (e instanceof CallException call && !call.isRequestWrong()) {
          throw call;
        }
        console.message(file.at() + ": warning: cannot be put again: " + e.getMessage());
      }
    }
  }

  private int watch(NodeClient client, WatchedFolder watched, Receipts receipts, Duration pause)
      throws IOException {
    boolean failed = false;
    String told = "";
    watched.look();
    while (true) {
      Retries.sleep(pause.toMillis());
      String trouble = "";
      Iterator<Found> ready = watched.look().iterator();
      for (boolean due = receipts.isDue(); due || ready.hasNext(); due = false) {
        Found file = ready.hasNext() ? ready.next() : null;
        try {
          if (!reconcile(client, watched, receipts)) {
            if (once) {
              return ExitCode.UNAVAILABLE;
            }
            break;
          }
          failed |= file != null && !take(client, watched, receipts, file);
        } catch (CallException e) {
          if (e.isCallerRefused() || (once && !e.kind().retryable())) {
            throw e;
          }
          trouble = e.getMessage() + "; trying again";
          client.moveOn();
          if (e.kind().retryable()) {
            break;
          }
        } catch (NoSuchFileException e) {
          console.message(
              (file == null ? e.getFile() : file.path()) + ": disappeared before it was processed");
        }
      }
      if (!trouble.equals(told)) {
        told = trouble;
        if (!trouble.isEmpty()) {
          console.message(trouble);
        }
      }
      tellUnplaced(client);
      if (once && trouble.isEmpty() && watched.isEmpty()) {
        return failed ? ExitCode.PARTIAL : ExitCode.OK;
      }
    }
  }

  /** Tells when there are other stations without a place, not with each file of theirs. */
  private void tellUnplaced(NodeClient client) {
    if (withoutPosition > 0) {
      MissingPositionWarning now = MissingPositionWarning.of(client);
      if (now.stations() != unplaced.stations()) {
        now.tell(console, withoutPosition);
        unplaced = now;
      }
      withoutPosition = 0;
    }
  }

  /**
   * Puts one file and moves it; gives whether it was taken, or will be looked at again. Throws the
   * failures after which it may be put again.
   */
  private boolean take(NodeClient client, WatchedFolder watched, Receipts receipts, Found file)
      throws IOException {
    try {
      replayed = false;
      String note = put(client, file, watched.path(file), watched.isLater(file));
      if (as == As.rows && !replayed) {
        receipts.add(token(file));
      } else {
        receipts.renew();
      }
      watched.move(file, WatchedFolder.DONE, note);
      return true;
    } catch (CallException e) {
      if (!e.isRequestWrong()) {
        throw e;
      }
      return fail(watched, file, String.valueOf(e.getMessage()));
    } catch (CliException e) {
      return fail(watched, file, String.valueOf(e.getMessage()));
    }
  }

  private boolean fail(WatchedFolder watched, Found file, String reason) throws IOException {
    console.message(file.path() + ": " + reason);
    return !watched.move(file, WatchedFolder.FAILED, reason);
  }

  /**
   * Returns what is to be noted beside the file.
   *
   * @param grown whether an earlier part of the file was stored
   */
  private String put(NodeClient client, Found file, Path at, boolean grown) throws IOException {
    return as == As.objects ? putObject(client, file, at, grown) : putRows(client, file, at, grown);
  }

  private String putRows(NodeClient client, Found file, Path at, boolean grown) throws IOException {
    PutHeader header = options.header(file.path().toString()).setToken(token(file)).build();
    PutResponse done;
    try (InputStream in = open(at)) {
      done = new PutUpload(client, sent -> {}).send(header, in);
    } catch (CallException e) {
      if (e.status().equals(EXPIRED)) {
        replayed = true;
        console.report("stored before  " + file.path());
        return "";
      }
      if (as == As.any && e.status().equals("INVALID_ARGUMENT") && isUnknown(client, file, at)) {
        String noted = putObject(client, file, at, grown);
        console.message(file.path() + " is stored as an object, without rows: " + e.getMessage());
        return noted;
      }
      throw e;
    }
    replayed = done.getReplayed();
    String rejects =
        done.getFirstRejectsList().stream()
            .map(reject -> PutReport.rejectLine(file.path().toString(), reject))
            .collect(Collectors.joining("\n"));
    if (PutReport.isUnreadable(done)) {
      throw CliException.refused("no row could be read\n" + rejects);
    }
    withoutPosition += done.getWithoutPosition();
    PutReport.print(
        console,
        file.path().toString(),
        options.withoutDoubts(done).clearNotes().build(),
        false,
        false);
    if (done.getRejected() + done.getRejectedCells() == 0) {
      return "";
    }
    String cells = done.getRejectedCells() == 0 ? "" : " and " + done.getRejectedCells() + " cells";
    return "%d rows%s could not be read: mesohub get --rejects --put %s%n%s"
        .formatted(done.getRejected(), cells, done.getPutId(), rejects);
  }

  /**
   * Whether a refused file has no known format: its preview is a refusal without a question, a
   * table or a sheet. The preview takes no options for reading, since those may be at fault.
   */
  private boolean isUnknown(NodeClient client, Found file, Path at) throws IOException {
    PutHeader.Builder given = options.header(file.path().toString());
    PutHeader header =
        PutHeader.newBuilder()
            .setSource(given.getSource())
            .setDefaultNetwork(given.getDefaultNetwork())
            .setDryRun(true)
            .setPreview(true)
            .build();
    try (InputStream in = open(at)) {
      Preview preview = new PutUpload(client, sent -> {}).send(header, in).getPreview();
      return !preview.getRefusal().isEmpty()
          && preview.getQuestionsCount() + preview.getTablesCount() + preview.getSheetsCount() == 0;
    }
  }

  /** Makes room for the whole of a file that was taken before it was finished. */
  private void replace(NodeClient client, String id) {
    try {
      client.call(
          ObjectServiceGrpcClient.Delete, DeleteObjectRequest.newBuilder().setId(id).build());
      console.report("grown  " + id);
    } catch (CallException e) {
      if (!e.status().equals("NOT_FOUND")) {
        throw e.kind().retryable()
            ? e
            : CliException.refused(
                "an earlier version of the file is stored and cannot be replaced: "
                    + e.getMessage());
      }
    }
  }

  private String putObject(NodeClient client, Found file, Path at, boolean grown)
      throws IOException {
    String id = file.path().toString().replace('\\', '/');
    PutObjectHeader header =
        PutObjectHeader.newBuilder()
            .setId(id)
            .setMediaType(MediaTypes.of(id))
            .setTimeUs(file.changedMicros())
            .setSize(file.size())
            .setToken("watch " + file.name())
            .build();
    if (grown) {
      replace(client, id);
    }
    try (InputStream in = open(at)) {
      PutObjectResponse done = new UploadAttempt(client, sent -> {}).send(header, in);
      console.report(
          "%s %s  %s"
              .formatted(
                  Numbers.bytes(done.getObject().getSize()),
                  done.getUnchanged() ? "unchanged" : "stored",
                  id));
      return "";
    }
  }
}
