package org.mesohub.node.delivery;

import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.NoticeCodec;
import org.mesohub.api.RangeCodec;
import org.mesohub.api.config.AlertSettings;
import org.mesohub.api.settings.StoredDeliveries;
import org.mesohub.node.service.SettingsCalls;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.notice.ChangeCode;
import org.mesohub.observation.notice.Notice;
import org.mesohub.proto.internal.v1.DeliverySetting;
import org.mesohub.proto.v1.Delivery;
import org.mesohub.proto.v1.DeliveryDestination;
import org.mesohub.proto.v1.DeliveryName;
import org.mesohub.proto.v1.ListDeliveriesRequest;
import org.mesohub.proto.v1.ListDeliveriesResponse;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.catalog.Registers;
import org.mesohub.storage.scan.Selection;
import org.mesohub.support.concurrent.Threads;

/** Serves the calls of deliveries, and keeps a {@link DeliveryRun} for each. Thread-safe. */
public final class Deliveries implements AutoCloseable {
  private static final int STORED_MAX = 100;
  private static final int BYTES_MAX = 32 << 10;
  private static final long FOLLOW_MS = 1_000;

  private final DeliveryParts parts;
  private final Supplier<SortedMap<String, DeliverySetting>> stored;
  private final Map<String, DeliveryRun> runs = new ConcurrentHashMap<>();
  private final DeliveryMetrics metrics;
  private final ScheduledExecutorService thread = Threads.scheduler("mesohub-deliveries");
  private boolean closed;

  public Deliveries(DeliveryParts parts, MeterRegistry registry) {
    this.parts = parts;
    this.stored = parts.settings().view(StoredDeliveries.KIND, all -> all);
    this.metrics =
        new DeliveryMetrics(
            registry,
            parts,
            name -> Optional.ofNullable(runs.get(name)).map(DeliveryRun::waiting).orElse(0L));
  }

  public void addTo(SettingsCalls calls) {
    add(calls, "SetDelivery", Delivery.parser(), asked -> SettingsCalls.change(set(asked)));
    add(
        calls,
        "RemoveDelivery",
        DeliveryName.parser(),
        one -> SettingsCalls.change(remove(one.getName())));
    add(
        calls,
        "TestDelivery",
        DeliveryName.parser(),
        one -> SettingsCalls.change(test(one.getName())));
    add(calls, "ListDeliveries", ListDeliveriesRequest.parser(), all -> list());
  }

  /**
   * A handler waits for reads that need the workers, and for recipients, so it has its own thread.
   */
  private static <T> void add(
      SettingsCalls calls, String method, Parser<T> parser, Function<T, Message> handler) {
    calls.addAsync(
        method,
        parser,
        (principal, request) ->
            CompletableFuture.supplyAsync(
                () -> handler.apply(request),
                work -> Threads.daemon("mesohub-delivery-call", work).start()));
  }

  public void start() {
    thread.scheduleWithFixedDelay(this::follow, 0, FOLLOW_MS, TimeUnit.MILLISECONDS);
  }

  /** Starts and ends runs as the settings say. */
  private synchronized void follow() {
    Map<String, DeliverySetting> all = closed ? Map.of() : stored.get();
    for (var run : List.copyOf(runs.entrySet())) {
      if (!run.getValue().runs(all.get(run.getKey()))) {
        runs.remove(run.getKey());
        run.getValue().close();
      }
    }
    all.forEach((name, setting) -> {
      if (!runs.containsKey(name)) {
        var run = new DeliveryRun(parts, setting, () -> stored.get().get(name));
        runs.put(name, run);
        run.start();
      }
    });
    metrics.update();
  }

  private List<Notice> set(Delivery asked) {
    String name = asked.getName();
    if (!name.matches("[A-Za-z0-9][A-Za-z0-9_-]{0,63}")) {
      throw ApiException.invalid(
          "the name of a delivery has 1 to 64 letters, digits, - or _; choose another");
    }
    Registers registers = parts.catalogue().confirmed().registers();
    Map<String, DeliverySetting> all = StoredDeliveries.all(registers);
    if ((all.size() >= STORED_MAX && !all.containsKey(name))
        || asked.getSerializedSize() > BYTES_MAX) {
      throw ApiException.invalid(
          "a cluster stores %d deliveries of up to %d bytes; remove one, or select by network or group"
              .formatted(STORED_MAX, BYTES_MAX));
    }
    Recipient recipient = Recipient.of(asked.getDestination());
    Feed.of(parts, asked); // refuses a wrong option before anything is read
    DeliverySetting former = all.get(name);
    Delivery delivery = complete(asked, former);
    Feed feed = Feed.of(parts, delivery);
    var lines = new ArrayList<Notice>();
    try (OutsideReader reader = DeliveryRun.reader(parts, delivery)) {
      feed.sample(reader, name, lines::add);
      reader.stations();
      lines.addAll(reader.warnings());
    }
    if (recipient instanceof Recipient.Mail && parts.transport().get().server() == null) {
      lines.add(Notice.warning(AlertSettings.NO_MAIL_SERVER));
    }
    boolean continues = former != null && continues(former.getDelivery(), delivery);
    Position start = feed.start(from(delivery));
    parts
        .settings()
        .update(
            StoredDeliveries.KIND,
            name,
            old -> {
              DeliverySetting last = old == null ? former : old;
              DeliverySetting.Builder next =
                  continues && last != null
                      ? last.toBuilder()
                      : start.storeIn(DeliverySetting.newBuilder());
              return next.setDelivery(delivery).setSetUs(parts.now()).build();
            });
    parts.settings().update(StoredDeliveries.PAUSED, name, old -> null);
    follow();
    lines.add(
        Notice.note(
            "set the delivery %s to %s%s"
                .formatted(name, recipient, continues ? "; it continues where it was" : "")));
    return lines;
  }

  /**
   * With its networks and the columns of its headings, and with the former start of its range if it
   * has none.
   */
  private Delivery complete(Delivery asked, @Nullable DeliverySetting former) {
    Selection selection = DeliveryRun.selection(asked);
    if (selection.withRange(TimeRange.ALL).filteredBy(null, List.of()).equals(Selection.ALL)) {
      throw ApiException.invalid(
          "say what the recipient may have: give --network, --station or --group");
    }
    selection.groups().requireCurated();
    Set<String> networks = OutsideReader.networksOf(parts, selection);
    if (networks.isEmpty()) {
      throw ApiException.invalid(
          "the delivery selects no station of this cluster; check the names, or give --network");
    }
    Delivery.Builder complete = asked.toBuilder();
    complete.getSelectionBuilder().clearNetworks().addAllNetworks(new TreeSet<>(networks));
    if (former != null && from(asked).isEmpty()) {
      RangeCodec.write(
          RangeCodec.read(former.getDelivery().getSelection()), complete.getSelectionBuilder());
    }
    try (OutsideReader reader = DeliveryRun.reader(parts, complete.build())) {
      complete.clearColumns();
      asked
          .getColumnsList()
          .forEach(one ->
              complete.addColumns(RecipientColumns.withHeadingResolved(one, reader::columnsOf)));
    }
    return complete.build();
  }

  private static OptionalLong from(Delivery delivery) {
    long from = RangeCodec.read(delivery.getSelection()).fromMicros();
    return from <= TimeRange.TIME_MIN_MICROS ? OptionalLong.empty() : OptionalLong.of(from);
  }

  private static boolean continues(Delivery former, Delivery next) {
    return from(former).equals(from(next))
        && former.getReport() == next.getReport()
        && (!next.getReport() || former.getEvery().equals(next.getEvery()));
  }

  private void requireKnown(String name) {
    Set<String> names = StoredDeliveries.all(parts.catalogue().confirmed().registers()).keySet();
    if (!names.contains(name)) {
      throw ApiException.of(
          ApiException.Reason.NOT_FOUND,
          "no delivery '%s'; the deliveries are %s".formatted(name, names),
          ChangeCode.UNKNOWN_DELIVERY.of(name));
    }
  }

  private List<Notice> remove(String name) {
    requireKnown(name);
    parts.settings().update(StoredDeliveries.PAUSED, name, old -> null);
    parts.settings().update(StoredDeliveries.KIND, name, old -> null);
    follow();
    return Notice.notes("removed the delivery " + name);
  }

  private List<Notice> test(String name) {
    requireKnown(name);
    follow();
    DeliveryRun run = runs.get(name);
    if (run == null) {
      throw ApiException.of(
          ApiException.Reason.INVALID,
          "delivery " + name + ": " + StoredDeliveries.PAUSE,
          ChangeCode.DELIVERY_IS_PAUSED.of(name));
    }
    return run.test();
  }

  private ListDeliveriesResponse list() {
    CatalogueState state = parts.catalogue().confirmed();
    Set<String> active = StoredDeliveries.KIND.in(state.registers()).keySet();
    Map<String, DeliverySetting> stopped = StoredDeliveries.stopped(state.registers());
    var response = ListDeliveriesResponse.newBuilder();
    StoredDeliveries.all(state.registers())
        .forEach((name, setting) -> {
          DeliveryRun run = runs.get(name);
          DeliveryRun.Backlog backlog =
              run != null && run.runs(setting)
                  ? run.backlog()
                  : DeliveryRun.backlog(
                      parts, setting.getDelivery(), Position.of(setting, state.commit()));
          String activeState = stopped.containsKey(name) ? "failing" : "ok";
          DeliverySetting cause = stopped.getOrDefault(name, setting);
          response
              .addDeliveriesBuilder()
              .setDelivery(withoutSecrets(setting.getDelivery()))
              .setState(active.contains(name) ? activeState : "paused")
              .setLastSuccessUs(setting.getLastSuccessUs())
              .setBacklog(backlog.count())
              .setBacklogIsLarger(backlog.isLarger())
              .addAllWarnings(Notice.texts(backlog.warnings()))
              .addAllTypedNotices(NoticeCodec.write(backlog.warnings()))
              .setFailure(cause.getFailure())
              .setFailingSinceUs(cause.getFailingSinceUs());
        });
    return response.build();
  }

  private static Delivery withoutSecrets(Delivery delivery) {
    DeliveryDestination to = delivery.getDestination();
    var shown = DeliveryDestination.newBuilder().setHostKey(to.getHostKey());
    return delivery.toBuilder()
        .setDestination(to.getUrl().isEmpty() ? shown : shown.setUrl(Recipient.of(to).toString()))
        .build();
  }

  /** Blocks. */
  @Override
  public synchronized void close() {
    closed = true;
    follow();
    thread.shutdownNow();
  }
}
