package org.mesohub.format.binary.container;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;
import org.mesohub.Internal;
import org.mesohub.format.FormatException;
import org.sqlite.ProgressHandler;
import org.sqlite.SQLiteConfig;
import org.sqlite.SQLiteConnection;
import org.sqlite.SQLiteErrorCode;
import org.sqlite.SQLiteJDBCLoader;
import org.sqlite.SQLiteLimits;
import org.sqlite.SQLiteOpenMode;

/**
 * Reads the archive table of weewx's SQLite database, and then its daily extremes. The file is
 * untrusted, so no expression of its schema is evaluated.
 */
@Internal
public final class WeewxDatabaseReader extends SpoolingReader {
  private static final Decoding DECODING = new Decoding("the SQLite database");
  private static final int HEADER_BYTES = 100;
  private static final int PAGE_SIZE_OFFSET = 16;
  private static final int VERSION_OFFSET = 18;
  private static final int WAL_VERSION = 2;

  /** Of a cell, and thus of a definition in the schema. */
  private static final int CELL_BYTES_MAX = 16 << 10;

  /** Bounds the native memory of the schema, at about 1,400 tables and indexes. */
  private static final int SCHEMA_STEPS_MAX = 10_000;

  public WeewxDatabaseReader(Layer layer) {
    super(layer, "weewx");
  }

  @Override
  protected void read(InputSpool input) {
    checkHeader(input);
    loadLibrary();
    try {
      // SQLite opens files by name, and the spool has none.
      Path file = InputSpool.createFile(layer.options().temporary());
      try (var out = Files.newOutputStream(file)) {
        input.stream(0).transferTo(out);
        input.close();
        read(file);
      } finally {
        Files.deleteIfExists(file);
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write a temporary file", e);
    }
  }

  private void read(Path file) {
    var config = new SQLiteConfig();
    config.setReadOnly(true);
    config.setOpenMode(SQLiteOpenMode.NOMUTEX);
    var progress = new Progress();
    String url = "jdbc:sqlite:" + file.toUri() + "?immutable=1";
    try (var database = (SQLiteConnection) config.createConnection(url);
        Statement sql = database.createStatement()) {
      database.setLimit(SQLiteLimits.SQLITE_LIMIT_LENGTH, CELL_BYTES_MAX);
      ProgressHandler.setHandler(database, SCHEMA_STEPS_MAX, progress);
      sql.executeUpdate(
          "PRAGMA trusted_schema=OFF; PRAGMA cell_size_check=ON; PRAGMA ignore_check_constraints=ON");
      if (!isPlainTable(sql, "archive", "dateTime", "usUnits", "interval")) {
        throw new FormatException(
            "input is an SQLite database without weewx's archive as an ordinary table; export its table as CSV");
      }
      progress.hasSchema = true;
      if (!"ok".equals(sql.executeQuery("PRAGMA quick_check(archive)").getString(1))) {
        throw DECODING.damaged("its archive table fails the integrity check");
      }
      copy(sql);
    } catch (SQLException e) {
      if (progress.abort != null) {
        throw progress.abort;
      }
      int code = e.getErrorCode();
      throw code == SQLiteErrorCode.SQLITE_TOOBIG.code
              || code == SQLiteErrorCode.SQLITE_INTERRUPT.code
          ? new FormatException(
              "the SQLite database has too large a cell or schema; export its table as CSV", 0, e)
          : DECODING.damaged(e);
    }
  }

  private void checkHeader(InputSpool input) {
    var header = DECODING.call(() -> input.read(0, HEADER_BYTES));
    int pageBytes = header.getChar(PAGE_SIZE_OFFSET);
    // SQLite notices missing pages, but fills a partial one with zeros. A size of 1 means 64 KiB.
    if (input.length() % (pageBytes <= 1 ? 1 << 16 : pageBytes) != 0) {
      throw DECODING.damaged("its last page is incomplete");
    }
    if (header.get(VERSION_OFFSET) == WAL_VERSION) {
      layer
          .sink()
          .warn(
              "the SQLite database is in WAL mode, so its newest rows may be in its -wal file, which is not read; put a copy made with: sqlite3 weewx.sdb \"VACUUM INTO 'copy.sdb'\"");
    }
  }

  private static void loadLibrary() {
    try {
      SQLiteJDBCLoader.initialize();
    } catch (Exception | LinkageError e) {
      throw new FormatException(
          "this node cannot load SQLite, which needs a supported 64-bit system and a temporary folder without noexec; put the output of: sqlite3 -csv -header weewx.sdb 'SELECT * FROM archive'",
          0,
          e);
    }
  }

  /** Whether a name is that of an ordinary table with some columns, and no generated one. */
  static boolean isPlainTable(Statement sql, String table, String... wanted) throws SQLException {
    if (!sql.executeQuery(
            "SELECT min(sql LIKE 'CREATE TABLE %') FROM sqlite_schema WHERE name LIKE '"
                + table
                + "'")
        .getBoolean(1)) {
      return false;
    }
    // A view could shadow the function form of this pragma.
    ResultSet columns = sql.executeQuery("PRAGMA table_xinfo(" + table + ")");
    Set<String> missing = new HashSet<>(List.of(wanted));
    while (columns.next()) {
      if (columns.getInt("hidden") != 0) {
        return false;
      }
      missing.remove(columns.getString("name"));
    }
    return missing.isEmpty();
  }

  private void copy(Statement sql) throws SQLException {
    var days = new WeewxDays(layer.options(), layer.sink());
    var table = new BinaryTable(layer, "SQLite", days.options(), days);
    var columns = sql.executeQuery("SELECT * FROM archive LIMIT 0").getMetaData();
    var names = new String[columns.getColumnCount()];
    for (int i = 0; i < names.length; i++) {
      String name = columns.getColumnName(i + 1);
      table.row.text(name);
      names[i] = '"' + name.replace("\"", "\"\"") + '"';
    }
    table.endRow();
    // Each cell costs native calls, and most columns are always NULL.
    ResultSet counts =
        sql.executeQuery(
            "SELECT count(" + String.join("), count(", names) + ") FROM archive NOT INDEXED");
    var filled = new StringJoiner(",").setEmptyValue("NULL");
    var isFilled = new boolean[names.length];
    for (int i = 0; i < names.length; i++) {
      isFilled[i] = counts.getLong(i + 1) > 0;
      if (isFilled[i]) {
        filled.add(names[i]);
      }
    }
    ResultSet rows = sql.executeQuery("SELECT " + filled + " FROM archive NOT INDEXED");
    while (rows.next()) {
      int position = 1;
      for (boolean isSelected : isFilled) {
        Object cell = isSelected ? rows.getObject(position++) : null;
        if (cell == null) {
          table.row.empty();
        } else if (cell instanceof Double number) {
          table.row.number(number, true);
        } else {
          table.row.text(cell instanceof byte[] ? "(binary)" : cell.toString());
        }
      }
      table.endRow();
    }
    table.finish();
    days.read(sql);
  }

  /** Interrupts the parsing of a large schema, and afterwards makes the scans' checkpoints. */
  private final class Progress extends ProgressHandler {
    boolean hasSchema;

    /** The sink's exception, which cannot pass through native code. */
    @Nullable RuntimeException abort;

    @Override
    protected int progress() {
      try {
        layer.sink().checkpoint(0);
      } catch (RuntimeException e) {
        abort = e;
      }
      return hasSchema && abort == null ? 0 : 1;
    }
  }
}
