package org.mesohub.input.ingest.buffer;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.Internal;
import org.mesohub.api.ApiException;
import org.mesohub.api.NetworkScope;
import org.mesohub.api.PutFindings;
import org.mesohub.api.PutOutcome;
import org.mesohub.format.FormatException;
import org.mesohub.format.HeldField;
import org.mesohub.format.InputTable;
import org.mesohub.format.MeaningTracker;
import org.mesohub.format.Question;
import org.mesohub.format.ReadField;
import org.mesohub.format.ReadMeanings;
import org.mesohub.format.Reject;
import org.mesohub.format.RowSink;
import org.mesohub.format.SensorRecords;
import org.mesohub.format.StationRecord;
import org.mesohub.format.TableSensors;
import org.mesohub.input.ingest.IngestLimits;
import org.mesohub.input.ingest.NetworkRules;
import org.mesohub.observation.CellLimits;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.ConcatSize;
import org.mesohub.observation.Day;
import org.mesohub.observation.NetworkAliases;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.QualifiedName;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TextLengths;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.observation.WholeReports;
import org.mesohub.observation.notice.Notice;
import org.mesohub.observation.notice.PutCode;
import org.mesohub.observation.notice.Severity;
import org.mesohub.observation.station.Edit;
import org.mesohub.observation.station.EditInterner;
import org.mesohub.storage.segment.Batches;
import org.mesohub.storage.segment.ChunkLimits;
import org.mesohub.storage.segment.Origin;
import org.mesohub.storage.segment.Sorter;
import org.mesohub.storage.segment.VersionBatch;
import org.mesohub.storage.segment.Withdrawals;
import org.mesohub.storage.store.RejectStore.Rejected;
import org.mesohub.support.heap.HeapPool;

/**
 * Buffers the parsed rows of a put: in memory up to a limit, then spilled to disk as sorted runs.
 * Counts rejected rows and keeps the first ones. One thread at a time.
 */
public final class PutCollector implements RowSink {
  /** Puts up to this many rows are left unsorted, to be sorted with others of their commit. */
  private static final int FEW_ROWS_MAX = 2_048;

  /** Largest heap size of a put that shares a commit. */
  private static final int FEW_BYTES_MAX = 2 << 20;

  /**
   * Most characters of texts and column names per row of a put that shares a commit, so that the
   * row is certain to fit in a chunk.
   */
  private static final int FEW_ROW_CHARS_MAX = 128 << 10;

  /** Distinct stations of a put that spills, so that counting them takes bounded memory. */
  private static final int STATIONS_MAX = 500_000;

  /** Heap of a distinct station in the tables of a reader and of this class, bytes. */
  private static final int STATION_BYTES = 256;

  /** Weight of a row up to which a spill may be encoded: 32 columns, or fewer and short texts. */
  private static final int NARROW_WEIGHT_MAX = 2;

  private static final int NOTES_MAX = 200;
  private static final int WARNINGS_MAX = 20;
  private static final int VARIABLES_MAX = 500;
  private static final int TABLES_MAX = 500;
  private static final int HELD_MAX = 1_000;
  private static final int NAMES_MAX = 1_000;

  /** The ids of a put with more stations are not typed by hand, and too costly to compare. */
  private static final int CASE_CHECKED_MAX = 2_000;

  /** The source name that the command line gives to standard input. */
  private static final String STANDARD_INPUT = "stdin";

  private final String putId;
  private final String source;
  private final IngestLimits limits;
  private final NetworkRules networks;
  private final AtomicLong rowsInMemory;
  private final MeaningTracker meanings = new MeaningTracker();
  private SensorRecords.Version version = SensorRecords.Version.NONE;
  private boolean storesMeanings = true;

  /** Has the meanings that were known at the first spill. */
  private Origin spillOrigin;

  private final LongSupplier clockMicros;
  private Set<StationKey> stations = new HashSet<>();
  private final Set<Integer> days = new HashSet<>();

  private final Set<Column> columns = new HashSet<>();
  private final List<Rejected> firstRejects = new ArrayList<>();
  private final MessageList notes = new MessageList(Severity.NOTE, NOTES_MAX);
  private final MessageList warnings = new MessageList(Severity.WARNING, WARNINGS_MAX);
  private final ImplausibleRows implausibleRows =
      new ImplausibleRows(System.currentTimeMillis() * 1_000);
  private final List<Edit> stationEdits = new ArrayList<>();
  private EditInterner interner = new EditInterner();
  private final SpillWriter spills;
  private final Map<Column, Set<Column>> moves = new HashMap<>();
  private final Set<Question> questions = new LinkedHashSet<>();
  private final Fingerprint fingerprint = new Fingerprint();
  private final Map<String, String> variables = new HashMap<>();
  private final Set<TableSensors> sensors = new LinkedHashSet<>();
  private final Map<SensorRecords.TableKey, Set<String>> tableStations = new HashMap<>();
  private final Set<HeldField> held = new LinkedHashSet<>();
  private final Map<StationKey, String> names = new HashMap<>();
  private boolean listsVariables;
  private int moveCount;
  private int listLines;
  private @Nullable WholeReports reports;
  private boolean hasNumberedCorrections;
  private boolean replacesSource;
  private @Nullable PreviewCollector preview;
  private NetworkScope scope = NetworkScope.ALL;
  private @Nullable Consumer<String> ownerCheck;
  private String lastChecked = "";
  private List<ObservationBatch> batches = new ArrayList<>();
  private @Nullable StationSpellings spellings;
  private boolean isDryRun;
  private boolean staysInMemory;
  private boolean spilled;
  private final ConcatSize size = new ConcatSize();
  private final PutMemory memory;
  private PutMemory.Reservation readerMemory;
  private PutMemory.Reservation stationMemory;

  /** The weight of {@link #batches}, as charged to {@link #rowsInMemory}. */
  private long buffered;

  private int stationCount;
  private long rows;
  private long rejected;
  private long rejectedCells;
  private long withoutPosition;

  public PutCollector(
      String putId,
      Origin origin,
      IngestLimits limits,
      NetworkRules networks,
      AtomicLong rowsInMemory,
      PutMemory memory,
      Path spillFolder,
      Executor encoders,
      LongSupplier clockMicros) {
    this.putId = putId;
    this.source = origin.source();
    this.spillOrigin = origin;
    this.limits = limits;
    this.networks = networks;
    this.rowsInMemory = rowsInMemory;
    this.memory = memory;
    this.readerMemory = memory.reservation("");
    this.stationMemory = memory.stationReservation("");
    this.spills = new SpillWriter(spillFolder, encoders);
    this.clockMicros = clockMicros;
  }

  @Override
  public void batch(ObservationBatch parsed) {
    ObservationBatch named =
        networks.canonical(
            parsed.stations().size() > parsed.rows() ? Batches.withOwnStations(parsed) : parsed);
    requireInScope(parsed);
    ObservationBatch batch = staysInMemory ? named : respelled(named);
    if (preview != null) {
      preview.add(batch);
    }
    reserveStations(Math.max(stations.size(), batch.stations().size()));
    trackColumns(batch);
    trackDays(batch);
    fingerprint.add(batch);
    meanings.add(batch);
    implausibleRows.add(batch);
    withoutPosition += withoutPosition(batch);
    rows += batch.rows();
    if (!staysInMemory && widensTooMuch(batch)) {
      spill(canSpillInBackground());
      if (widensTooMuch(batch)) {
        spill(false); // the rows held back to fill a chunk
      }
    }
    long all = buffer(batch);
    if (staysInMemory
        || (buffered < limits.rowsPerPutMax() && all <= sharedRowsMax() && fitsPool())) {
      return;
    }
    spill(canSpillInBackground());
  }

  /** Sets what the ids of stations are compared with; call it before any input. */
  @Internal
  public void compareIds(@Nullable StationSpellings known, boolean dryRun) {
    spellings = known;
    isDryRun = dryRun;
  }

  /** Whether {@link #rowsReady} may block although spilling is disabled. */
  @Internal
  public boolean mustLookUpIds() {
    return Stream.concat(
            batches.stream().flatMap(batch -> batch.stations().stream()),
            stationEdits.stream().map(Edit::station))
        .anyMatch(StationSpellings::hasOtherForms);
  }

  private ObservationBatch respelled(ObservationBatch batch) {
    Map<StationKey, StationKey> stored =
        spellings == null ? Map.of() : spellings.resolve(batch.stations().stream());
    return stored.isEmpty()
        ? batch
        : NetworkAliases.rekey(batch, key -> stored.getOrDefault(key, key));
  }

  private void respellList() {
    if (spellings != null && !stationEdits.isEmpty()) {
      Map<StationKey, StationKey> stored =
          spellings.resolve(stationEdits.stream().map(Edit::station));
      stationEdits.replaceAll(
          edit -> stored.containsKey(edit.station()) ? edit.of(stored.get(edit.station())) : edit);
      checkCase(stationEdits.stream().map(Edit::station).distinct().toList());
    }
  }

  private void checkCase(Collection<StationKey> keys) {
    if (spellings != null && keys.size() <= CASE_CHECKED_MAX) {
      spellings.checkCase(keys, isDryRun, this::warn);
    }
  }

  private boolean fitsPool() {
    return buffered <= FEW_ROWS_MAX || HeapPool.PROCESS.makeRoom(0);
  }

  private boolean canSpillInBackground() {
    return rowsInMemory.get() <= limits.rowsInMemoryMax() / 2;
  }

  /**
   * Returns the total row weight of all puts above which this one spills. Large puts exceed the
   * limit while they sort; a small put that spilled then would lose its group commit and queue
   * behind their preparation.
   */
  private long sharedRowsMax() {
    return (!spilled && buffered <= FEW_ROWS_MAX ? 2 : 1) * limits.rowsInMemoryMax();
  }

  /** Fails the put at the first row or station of a network outside the scope. */
  public void limitTo(NetworkScope permitted) {
    scope =
        new NetworkScope(
            permitted.networks().stream().map(networks::network).collect(Collectors.toSet()),
            permitted.publicOnly());
  }

  /** See {@link org.mesohub.api.PutOptions#ownerCheck}. */
  public void checkOwners(@Nullable Consumer<String> check) {
    ownerCheck = check;
  }

  /** Sets the caller whose share of the memory the put uses; call it before any input. */
  public void chargeTo(String caller) {
    readerMemory = memory.reservation(caller);
    stationMemory = memory.stationReservation(caller);
  }

  /**
   * Reserves memory for this many distinct stations, until the rows are ready.
   *
   * @throws ApiException OVERLOADED when other puts hold it
   */
  public void reserveStations(int count) {
    stationMemory.growTo((long) STATION_BYTES * count);
  }

  private void requireInScope(ObservationBatch batch) {
    // By row: a pooled dictionary may hold the stations of earlier puts.
    for (int row = 0; (!scope.isAll() || ownerCheck != null) && row < batch.rows(); row++) {
      if (row == 0 || batch.station()[row] != batch.station()[row - 1]) {
        requireInScope(batch.stationAt(row).network());
      }
    }
  }

  /**
   * Throws FORBIDDEN for a network outside the scope. The error uses the input's name, since it
   * must not reveal what an alias stands for.
   */
  private void requireInScope(String given) {
    String network = networks.network(given);
    if (!scope.permits(network)) {
      throw new ApiException(
          ApiException.Reason.FORBIDDEN,
          PutCode.NETWORK_NOT_ALLOWED.of(
              given.isEmpty() ? network : given, scope.networks().toString()));
    }
    if (ownerCheck != null
        && !network.equals(lastChecked)
        && !QualifiedName.owner(network).isEmpty()) {
      ownerCheck.accept(network);
      lastChecked = network;
    }
  }

  /** Buffers a batch; returns the row weight that all puts now hold in memory. */
  private long buffer(ObservationBatch batch) {
    batches.add(batch);
    size.add(batch);
    long weight = IngestLimits.weight(size.rows(), size.bytes());
    long all = rowsInMemory.addAndGet(weight - buffered);
    buffered = weight;
    return all;
  }

  private void trackColumns(ObservationBatch batch) {
    batch.columns().forEach(cells -> columns.add(cells.column()));
    if (columns.size() > CellLimits.PUT_COLUMNS_MAX) {
      throw ApiException.invalid(CellLimits.tooManyPutColumns(columns.size()));
    }
  }

  /** Whether the columns of a batch would make the buffered rows exceed the limit. */
  private boolean widensTooMuch(ObservationBatch batch) {
    long together = size.rows() + batch.rows();
    long weight = IngestLimits.weight(together, size.bytesWith(batch));
    return weight > together
        && (weight > limits.rowsPerPutMax()
            || rowsInMemory.get() - buffered + weight > limits.rowsInMemoryMax());
  }

  @Override
  public void reserve(long bytes) {
    readerMemory.growTo(bytes);
  }

  /** Disables spilling, for a small put that is parsed on a thread that must not block. */
  public void disableSpilling() {
    staysInMemory = true;
  }

  @Override
  public void reject(Reject reject) {
    rejected++;
    retainReject(reject);
  }

  @Override
  public void rejectCell(Reject reject) {
    rejectedCells++;
    retainReject(reject);
  }

  @Override
  public void note(String text) {
    note(Notice.note(text));
  }

  @Override
  public void note(Notice notice) {
    notes.add(notice);
  }

  @Override
  public void warn(String text) {
    warn(Notice.warning(text));
  }

  @Override
  public void warn(Notice notice) {
    warnings.add(notice);
  }

  @Override
  public void proposed(List<String> headings, Question question) {
    RowSink.super.proposed(headings, question);
    if (questions.size() < Question.COUNT_MAX) {
      questions.add(question);
    }
  }

  @Override
  public void contradicted(Question question) {
    if (preview != null) {
      preview.contradicted(question);
    }
  }

  @Override
  public void named(StationRecord station) {
    var key = new StationKey(networks.network(station.key().network()), station.key().station());
    if (station.fault() == null && (names.size() < NAMES_MAX || names.containsKey(key))) {
      names.put(key, station.name());
    }
    if (preview != null) {
      preview.named(new StationRecord(key, station.description()));
    }
  }

  /** The last name that the input has for each of its first stations. */
  public Map<StationKey, String> names() {
    return Map.copyOf(names);
  }

  @Override
  public void stations(SensorRecords.TableKey table, Set<String> ids) {
    if (tableStations.size() < TABLES_MAX || tableStations.containsKey(table)) {
      Set<String> all = tableStations.computeIfAbsent(table, any -> new LinkedHashSet<>());
      ids.stream().limit(TableSensors.STATIONS_MAX - all.size()).forEach(all::add);
    }
  }

  /** The stations that the rows of a table have named. */
  public Set<String> stationsOf(SensorRecords.TableKey table) {
    return tableStations.getOrDefault(table, Set.of());
  }

  @Override
  public void sensors(TableSensors table) {
    if (sensors.size() < TABLES_MAX) {
      sensors.add(table);
    }
  }

  @Override
  public void reads(ReadField field) {
    meanings.add(field);
  }

  /**
   * Sets the version of the sensor records; call it before any input.
   *
   * @param stores whether every member can store meanings
   */
  public void readBy(SensorRecords.Version records, boolean stores) {
    version = records;
    storesMeanings = stores;
  }

  public boolean storesMeanings() {
    return storesMeanings;
  }

  /**
   * How the rows were read, after the last one.
   *
   * @param given by a caller that has read them itself
   */
  public ReadMeanings meanings(ReadMeanings given, PutRows ready) {
    ReadMeanings read =
        given.fields().isEmpty() ? meanings.finish(version, ready.networks()) : given;
    return storesMeanings ? read : read.unstored();
  }

  @Override
  public void held(HeldField field) {
    if (held.size() < HELD_MAX) {
      held.add(field);
    }
  }

  /** The first distinct fields whose values hold. */
  public List<HeldField> held() {
    return List.copyOf(held);
  }

  /** How the first distinct tables were read. */
  public List<TableSensors> sensors() {
    return List.copyOf(sensors);
  }

  public List<Question> questions() {
    return List.copyOf(questions);
  }

  /** Starts collecting {@link #variables}; call it before any input. */
  public void listVariables() {
    listsVariables = true;
  }

  private void listVariable(InputTable.Source source) {
    Column target = source.target();
    if (target != null
        && variables.size() < VARIABLES_MAX
        && VariableDictionary.variable(target.variable()).isPresent()) {
      variables.put(
          source.heading().isEmpty() ? source.reference() : source.heading(),
          target.variable() + "[" + target.unit() + "]");
    }
  }

  /** See {@link PutFindings#variables}. */
  public Map<String, String> variables() {
    return Map.copyOf(variables);
  }

  public Fingerprint fingerprint() {
    return fingerprint;
  }

  @Override
  public void moved(Column former, Column current) {
    if (!former.equals(current) && moveCount < CellLimits.PUT_COLUMNS_MAX) {
      moveCount += moves.computeIfAbsent(former, column -> new HashSet<>()).add(current) ? 1 : 0;
    }
  }

  @Override
  public void wholeReports(WholeReports rules) {
    reports = rules;
  }

  @Override
  public void numberedCorrections() {
    hasNumberedCorrections = true;
  }

  /** Starts collecting a preview; call it before any input. */
  public PreviewCollector startPreview() {
    preview = new PreviewCollector();
    return preview;
  }

  @Override
  public void table(Supplier<InputTable> table) {
    fingerprint.startTable(table);
    if (listsVariables) {
      table.get().columns().forEach(this::listVariable);
    }
    if (preview != null) {
      preview.table(table);
    }
  }

  @Override
  public void sheets(List<String> names) {
    if (preview != null) {
      preview.sheets(names);
    }
  }

  /** Marks the put as one that replaces what its source stored before. */
  public void replaceSource() {
    replacesSource = true;
  }

  /** Whether a source name identifies a file or a feed, rather than all unnamed input. */
  public static boolean isNamed(String source) {
    return !source.isEmpty() && !source.equals(STANDARD_INPUT);
  }

  /**
   * Returns the stored cells that the put withdraws. Moves are omitted for a replacement, which
   * removes moved values itself, and restores those that they had overwritten.
   */
  private Withdrawals withdrawals() {
    boolean withMoves = !moves.isEmpty() && isNamed(source) && !replacesSource;
    return withMoves || reports != null || replacesSource || hasNumberedCorrections
        ? new Withdrawals(
            withMoves ? moves : Map.of(), reports, replacesSource, hasNumberedCorrections)
        : Withdrawals.NONE;
  }

  public PutFindings findings() {
    return PutFindings.of(
        rejectedCells,
        Stream.concat(
                notes.toList().stream(), implausibleRows.prependWarning(warnings.toList()).stream())
            .toList());
  }

  private void retainReject(Reject reject) {
    if (firstRejects.size() < IngestLimits.REJECTS_KEPT_MAX) {
      firstRejects.add(
          new Rejected(
              putId,
              source,
              reject.line(),
              reject.reason(),
              new String(reject.text(), StandardCharsets.UTF_8),
              clockMicros.getAsLong()));
    }
  }

  @Override
  public void stations(List<StationRecord> parsed) {
    listLines += parsed.size();
    if (listLines > IngestLimits.STATIONS_MAX) {
      throw new FormatException(
          "the list has more than " + IngestLimits.STATIONS_MAX + " stations; put it in parts", 0);
    }
    for (StationRecord record : parsed) {
      var key = new StationKey(networks.network(record.key().network()), record.key().station());
      requireInScope(record.key().network());
      if (preview != null) {
        preview.add(key, record);
      }
      record.edits().forEach(edit -> stationEdits.add(interner.intern(edit.of(key))));
    }
    stationMemory.growTo(interner.heapBytes());
  }

  /** The edits of a station list, in input order; empty for observations. */
  public List<Edit> stationEdits() {
    return List.copyOf(stationEdits);
  }

  /** Returns the number of rows without a latitude. */
  public long withoutPosition() {
    return withoutPosition;
  }

  private static int withoutPosition(ObservationBatch batch) {
    int missing = batch.rows();
    for (ColumnVector cells : batch.columns()) {
      if (cells.column().variable().equals("latitude")) {
        for (int row = 0; row < batch.rows(); row++) {
          missing -= cells.isPresent(row) ? 1 : 0;
        }
        break;
      }
    }
    return missing;
  }

  public long rejected() {
    return rejected;
  }

  public List<Rejected> firstRejects() {
    return List.copyOf(firstRejects);
  }

  public long stations() {
    if (!stationEdits.isEmpty()) {
      return stationEdits.stream().map(Edit::station).distinct().count();
    }
    return Math.max(stations.size(), stationCount);
  }

  public long days() {
    return days.size();
  }

  /** First and last day; null without rows. */
  public PutOutcome.@Nullable Span span() {
    return days.isEmpty()
        ? null
        : new PutOutcome.Span(new Day(Collections.min(days)), new Day(Collections.max(days)));
  }

  /**
   * Sorts or spills the buffered rows as needed, and returns all rows of the put for reading in key
   * order.
   */
  public PutRows rowsReady(Origin origin) {
    readerMemory.release();
    respellList();
    if (staysInMemory) {
      batches.replaceAll(this::respelled);
    }
    if (!spilled) {
      if (stationEdits.isEmpty()) {
        stationMemory.release();
      }
      interner = new EditInterner();
      ObservationBatch all = drainBatches();
      stationCount = all.stations().size();
      checkCase(all.stations());
      return isFew(all)
          ? new PutRows.Few(all, withdrawals())
          : new PutRows.Sorted(Sorter.sort(all, origin).batch(), withdrawals());
    }
    spill(false);
    Set<String> named =
        stations.stream().map(StationKey::network).collect(Collectors.toUnmodifiableSet());
    stationCount = stations.size();
    checkCase(stations);
    releaseStations();
    return new PutRows.Spilled(
        spills.finish(), spillOrigin, rows, named, Set.copyOf(columns), withdrawals(), false);
  }

  /** Whether rows may share a commit: they are few, and cannot fail it for the other puts. */
  private boolean isFew(ObservationBatch all) {
    if (rows > FEW_ROWS_MAX || size.bytes() > FEW_BYTES_MAX) {
      return false;
    }
    int names = 0;
    for (Column column : columns) {
      names += column.variable().length() + column.unit().length();
    }
    var texts = new TextLengths(all);
    int longest =
        texts.isEmpty() ? 0 : IntStream.range(0, all.rows()).map(texts::of).max().orElse(0);
    return names + longest <= FEW_ROW_CHARS_MAX;
  }

  /** Releases the memory charged for the buffered rows; the commit may still reference them. */
  public void releaseMemory() {
    rowsInMemory.addAndGet(-buffered);
    buffered = 0;
    size.clear();
    batches = new ArrayList<>();
  }

  /** Ends a put. A station list is counted until then, because it cannot spill. */
  public void end() {
    stationEdits.clear();
    interner = new EditInterner();
    releaseMemory();
    releaseStations();
  }

  /** Releases all memory and deletes the spill files. */
  public void discard() {
    readerMemory.release();
    end();
    spills.discard();
  }

  private void releaseStations() {
    stations = new HashSet<>();
    stationMemory.release();
  }

  private ObservationBatch drainBatches() {
    ObservationBatch all = Sorter.concat(batches);
    batches = new ArrayList<>();
    return all;
  }

  /**
   * @param background whether memory allows writing while the next rows are parsed. The rows being
   *     written then use the memory reserved for the sorted copy of the next.
   */
  private void spill(boolean background) {
    if (buffered == 0) {
      return;
    }
    if (!spilled && storesMeanings) {
      spillOrigin = spillOrigin.with(meanings.common());
    }
    spilled = true;
    trackStations();
    boolean narrow =
        columns.size() <= CellLimits.NARROW_COLUMNS_MAX
            && buffered <= NARROW_WEIGHT_MAX * size.rows();
    if (spills.isOrdered() && narrow) {
      spillSorted(background);
    } else {
      spills.write(batches, !background);
      releaseMemory();
    }
  }

  private void spillSorted(boolean background) {
    boolean light = buffered == size.rows();
    VersionBatch sorted = Sorter.sort(drainBatches(), spillOrigin).batch();
    int count = sorted.rows().rows();
    int end = background ? endOfFullChunks(sorted.rows()) : count;
    if (light) {
      releaseMemory(); // heavier rows stay charged: encoding doubles their size
    }
    spills.writeSorted(Batches.slice(sorted, 0, end), !background);
    releaseMemory();
    if (end < count) {
      buffer(Batches.slice(sorted, end, count).rows());
    }
  }

  /**
   * How many sorted rows to spill so that the next spill can continue the run: whole chunks, and if
   * possible nothing of the last day, to which input in time order will add smaller keys.
   */
  private static int endOfFullChunks(ObservationBatch sorted) {
    int count = sorted.rows();
    long lastDay = Day.of(sorted.timeMicros()[count - 1]).startMicros();
    int fullChunkRows = count - count % ChunkLimits.ROWS_MAX;
    for (int end = fullChunkRows; 2 * end >= count; end -= ChunkLimits.ROWS_MAX) {
      if (sorted.timeMicros()[end - 1] < lastDay) {
        return end;
      }
    }
    return fullChunkRows == 0 ? count : fullChunkRows;
  }

  private void trackStations() {
    batches.forEach(batch -> stations.addAll(batch.stations()));
    if (stations.size() > STATIONS_MAX) {
      throw ApiException.invalid(
          "the put has more than "
              + STATIONS_MAX
              + " different stations; nothing was stored, check that its columns are right or put"
              + " it in parts");
    }
  }

  private void trackDays(ObservationBatch batch) {
    long from = Long.MAX_VALUE;
    long to = Long.MIN_VALUE;
    for (int row = 0; row < batch.rows(); row++) {
      long time = batch.timeMicros()[row];
      if (time < from || time >= to) {
        Day day = Day.of(time);
        from = day.startMicros();
        to = day.endMicros();
        days.add(day.epochDay());
      }
    }
  }
}
