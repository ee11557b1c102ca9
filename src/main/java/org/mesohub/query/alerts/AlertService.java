package org.mesohub.query.alerts;

import static java.util.concurrent.TimeUnit.DAYS;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.micrometer.core.instrument.MeterRegistry;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.StringJoiner;
import java.util.UUID;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.Alerts;
import org.mesohub.api.Alerts.Editor;
import org.mesohub.api.ApiException;
import org.mesohub.api.KnownHoldings;
import org.mesohub.api.NetworkScope;
import org.mesohub.api.NodeApi;
import org.mesohub.api.config.AlertSettings;
import org.mesohub.api.config.AlertSettings.Rule;
import org.mesohub.api.settings.Settings;
import org.mesohub.api.settings.StoredSite;
import org.mesohub.cluster.raft.CatalogueLog;
import org.mesohub.observation.QualifiedName;
import org.mesohub.observation.notice.ChangeCode;
import org.mesohub.observation.notice.Notice;
import org.mesohub.proto.internal.v1.AlertMessage;
import org.mesohub.proto.v1.AlertDefinition;
import org.mesohub.proto.v1.AlertReplay;
import org.mesohub.proto.v1.SiteSetting;
import org.mesohub.query.alerts.Outbox.Attempt;
import org.mesohub.query.alerts.Transport.Result;
import org.mesohub.storage.catalog.Registers;
import org.mesohub.storage.catalog.Retention;
import org.mesohub.support.concurrent.Threads;
import org.mesohub.support.net.Proxies;
import org.mesohub.weather.overview.FederationHealth;
import org.mesohub.weather.overview.Health;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Drives the alerts. The leader evaluates the rules, stores what changed and only then delivers;
 * the other members report the stored state. All mutable state belongs to one thread.
 */
public final class AlertService implements Alerts {
  private static final Logger LOG = LoggerFactory.getLogger(AlertService.class);

  private static final long PERIOD_MS = 2_000;
  private static final long PERIOD_MAX_MS = 10_000;

  /** The pause after a round, as a multiple of its duration. */
  private static final int REST_FACTOR = 4;

  private static final long CLOSE_WAIT_MS = 3_000;
  private static final int REPLAYS_WAITING_MAX = 2;

  /** Keeps a curator from flooding a destination with tests. */
  private static final long TEST_PAUSE_MICROS = 5_000_000;

  /** How long a leader keeps the state of a rule that it lacks and another member may have. */
  private static final long ORPHAN_MICROS = DAYS.toMicros(7);

  private static final String TOO_LARGE =
      "its state is too large to be replicated, so a restart or a new leader may repeat messages;"
          + " limit the rules to fewer stations";

  /**
   * What the service uses of a node.
   *
   * @param address the URL of its public port
   * @param node a view of all networks, which reads this cluster unless it is given a reach
   * @param healthWithin the stations of some networks, with findings that rest on no others
   * @param untracked the networks that {@code health} lacks
   */
  public record Parts(
      Vertx vertx,
      Supplier<String> cluster,
      Supplier<String> address,
      NodeApi node,
      Supplier<Future<List<Health>>> health,
      Function<Set<String>, List<Health>> healthWithin,
      Supplier<FederationHealth> federation,
      Supplier<List<KnownHoldings>> holdings,
      Supplier<Set<String>> untracked,
      CatalogueLog catalogue,
      BooleanSupplier isLeader,
      MeterRegistry registry,
      LongSupplier clockMicros) {}

  private final Parts parts;
  private final Context context;
  private final ScheduledExecutorService thread = Threads.scheduler("mesohub-alerts");
  private final ExecutorService replays =
      Threads.pool("mesohub-alert-replay", 1, 60, new ArrayBlockingQueue<>(REPLAYS_WAITING_MAX));
  private final Map<String, Long> testedAt = new ConcurrentHashMap<>();
  private final Timeline time;
  private final LedgerStore store;
  private final Evaluator evaluator;

  private final AlertMetrics metrics;
  private final Outbox outbox = new Outbox();
  private final Set<Future<?>> deliveries = new HashSet<>();
  private final Map<String, Long> orphanedAt = new HashMap<>();
  private final Set<String> removed = new HashSet<>();
  private final Map<String, String> errors = new HashMap<>();
  private final Map<String, Long> dropped = new HashMap<>();
  private long lastRestMs;
  private volatile RuleSet ruleSet;
  private volatile List<RuleState> states = List.of();
  private volatile boolean closing;

  public AlertService(Parts parts, AlertSettings settings) {
    CatalogueLog catalogue = parts.catalogue();
    this.parts = parts;
    this.ruleSet = new RuleSet(settings, Settings.ALERT_RULES.in(catalogue.state().registers()));
    this.context = parts.vertx().getOrCreateContext();
    this.time = new Timeline(parts.clockMicros(), System::nanoTime, this::lastCommitBefore);
    this.store = new LedgerStore(() -> catalogue.state().registers(), catalogue::propose);
    this.evaluator = new Evaluator(context, parts);

    this.metrics = new AlertMetrics(parts.registry(), this::rules);
    publish();
  }

  /** 0 if there is none. Other entries do not count, as a starting node writes some. */
  private long lastCommitBefore(long timeMicros) {
    return parts.catalogue().state().retention().marks().stream()
        .mapToLong(Retention.Mark::timeMicros)
        .filter(commit -> commit < timeMicros)
        .max()
        .orElse(0);
  }

  public void start() {
    ruleSet.configured.warnings().forEach(LOG::warn);
    thread.execute(this::tick);
  }

  /** Replaces the configured rules. Those that keep their name keep their state. */
  public void reload(AlertSettings next) {
    thread.execute(() -> {
      ruleSet.configured.rules().forEach(rule -> removed.add(rule.name()));
      ruleSet = new RuleSet(next, ruleSet.stored);
      next.warnings().forEach(LOG::warn);
      removed.removeIf(ruleSet::isConfigured);
      dropped.clear();
      outbox.retryNow();
      publish();
    });
  }

  @Override
  public Future<String> change(Editor editor, String name, @Nullable AlertDefinition definition) {
    return Future.fromCompletionStage(
        CompletableFuture.supplyAsync(() -> apply(editor, name, definition), thread),
        parts.vertx().getOrCreateContext());
  }

  /** See {@link RuleSet#withoutRemote}. Blocks. */
  private AlertDefinition watchable(NetworkScope scope, AlertDefinition asked) {
    if (scope.networks().stream().allMatch(one -> QualifiedName.owner(one).isEmpty())) {
      return asked;
    }
    var held = new HashSet<>(parts.untracked().get());
    new NodeCalls(context).await(parts.health()).forEach(one -> held.add(one.station().network()));
    return RuleSet.withoutRemote(scope, asked, held);
  }

  private String apply(Editor editor, String name, @Nullable AlertDefinition asked) {
    readRules(parts.catalogue().confirmed().registers());
    var text = new StringJoiner("\nwarning: ");
    AlertDefinition next =
        asked == null ? null : ruleSet.admit(editor, watchable(editor.scope(), asked), states);
    if (next == null) {
      ruleSet.admitRemoval(editor, name, states);
      text.add("removed the rule " + name);
    } else {
      Rule rule = ruleSet.parse(next);
      text.add("set the rule " + name + ": " + MessageText.when(rule));
      new AlertSettings(List.of(rule), ruleSet.configured.mail(), null)
          .warnings()
          .forEach(text::add);
      if (!ruleSet.stored.containsKey(name)) {
        forget(name); // a former rule of this name may have covered other networks
      }
    }
    new Settings(parts.catalogue()).update(Settings.ALERT_RULES, name, old -> next);
    readRules(parts.catalogue().state().registers());
    if (!names().contains(name)) {
      forget(name);
    } else {
      round(); // every row that arrives after the answer is then new to the rule
    }
    return text.toString();
  }

  private void forget(String name) {
    store.delete(name);
    evaluator.retain(names());
    dropped.remove(name);
  }

  private void readRules(Registers registers) {
    Map<String, AlertDefinition> stored = Settings.ALERT_RULES.in(registers);
    if (!stored.equals(ruleSet.stored)) {
      ruleSet = new RuleSet(ruleSet.configured, stored);
      publish();
    }
  }

  private Courier courier() {
    AlertSettings settings = ruleSet.configured;
    String site = Objects.requireNonNullElseGet(settings.publicUrl(), parts.address());
    return new Courier(transport(), new MessageText(parts.cluster().get(), site));
  }

  /** With the mail server that is configured now. */
  public Transport transport() {
    return new Transport(parts.vertx(), ruleSet.configured.mail(), new Proxies(System.getenv()));
  }

  /** Waits briefly for the deliveries in flight, so that a restart does not repeat them. */
  public Future<?> close() {
    closing = true;
    replays.shutdownNow();
    Promise<Object> done = Promise.promise();
    thread.execute(() -> Future.join(List.copyOf(deliveries)).onComplete(any -> done.complete()));
    return done.future()
        .timeout(CLOSE_WAIT_MS, MILLISECONDS)
        .otherwiseEmpty()
        .andThen(any -> thread.shutdownNow());
  }

  @Override
  public List<RuleState> rules() {
    return states;
  }

  @Override
  public boolean hasMailServer() {
    return ruleSet.configured.mail() != null;
  }

  @Override
  public Future<AlertReplay> replay(NetworkScope scope, AlertDefinition draft) {
    Supplier<AlertReplay> replay =
        () ->
            new Replay(
                    context, parts, ruleSet.withoutMessages(scope, watchable(scope, draft)), scope)
                .run();
    try {
      return Future.fromCompletionStage(
          CompletableFuture.supplyAsync(replay, replays), parts.vertx().getOrCreateContext());
    } catch (RejectedExecutionException e) {
      throw ApiException.overloaded("other alert rules are being replayed; try again in a minute");
    }
  }

  @Override
  public Future<List<TestResult>> testDraft(Editor editor, AlertDefinition draft) {
    Rule rule = ruleSet.parse(ruleSet.admit(editor, draft, states));
    if (draft.getNoMessages()) {
      throw ApiException.invalidField(
          "notify",
          ChangeCode.INVALID_VALUE.of("this rule sends no messages; choose a destination to test"));
    }
    long now = parts.clockMicros().getAsLong();
    testedAt.values().removeIf(at -> Math.abs(now - at) >= TEST_PAUSE_MICROS);
    if (!editor.admin() && testedAt.putIfAbsent(editor.name(), now) != null) {
      throw ApiException.overloaded("a test was sent just now; try again in a few seconds");
    }
    return test(List.of(rule), List.of());
  }

  @Override
  public Future<List<TestResult>> test(Set<String> names) {
    return test(
        active().stream().filter(one -> names.contains(one.name())).toList(),
        ruleSet.inactive.stream().filter(one -> names.contains(one.name())).toList());
  }

  private Future<List<TestResult>> test(List<Rule> rules, List<RuleState> inactive) {
    Courier courier = courier();
    var results = new ArrayList<Future<TestResult>>();
    for (Rule rule : rules) {
      AlertMessage message =
          RuleMachine.message(rule, MessageText.TEST, parts.clockMicros().getAsLong())
              .setId(UUID.randomUUID().toString())
              .build();
      for (List<Destination> group :
          Destination.of(rule).stream()
              .collect(
                  Collectors.groupingBy(
                      Destination::channel, LinkedHashMap::new, Collectors.toList()))
              .values()) {
        var sent = courier.send(new Attempt(message, group));
        for (Destination to : group) {
          results.add(
              sent.map(all -> Objects.requireNonNull(all.get(to)).failure())
                  .map(failure -> new TestResult(rule.name(), to.toString(), failure)));
        }
      }
    }
    for (RuleState rule : inactive) {
      results.add(
          Future.succeededFuture(new TestResult(rule.name(), "", rule.problems().get(0).text())));
    }
    return Future.all(results).map(all -> all.<TestResult>list());
  }

  private Set<String> names() {
    return ruleSet.active.keySet();
  }

  private Collection<Rule> active() {
    return ruleSet.active.values();
  }

  private void tick() {
    long started = System.nanoTime();
    try {
      round();
    } finally {
      long restMs = REST_FACTOR * NANOSECONDS.toMillis(System.nanoTime() - started);
      if (!closing) {
        thread.schedule(this::tick, rest(restMs), MILLISECONDS);
      }
    }
  }

  private void round() {
    try {
      readRules(parts.catalogue().state().registers());
      time.advance(!parts.catalogue().status().leaderId().isEmpty());
      if (parts.isLeader().getAsBoolean()) {
        lead();
      } else {
        evaluator.retain(Set.of());
        errors.clear();
        removed.clear();
        orphanedAt.clear();
      }
    } catch (RuntimeException e) {
      names().forEach(name -> failed(name, e));
    }
    publish();
  }

  /** Only two slow rounds in a row lengthen the pause, as the first one is always slow. */
  private long rest(long restMs) {
    long lesser = Math.min(restMs, lastRestMs);
    lastRestMs = restMs;
    return Math.clamp(lesser, PERIOD_MS, PERIOD_MAX_MS);
  }

  private void lead() {
    evaluator.retain(names());
    errors.keySet().retainAll(names());
    forgetOtherRules();
    if (active().isEmpty()) {
      return;
    }
    parts.catalogue().confirmed(); // the ledgers are read from a state that has every commit
    try {
      var round = evaluator.begin();
      for (Rule rule : active()) {
        try {
          AlertLedger ledger = store.load(rule.name());
          save(rule, ledger, evaluator.step(rule, ledger, round, time, siteOf(rule)));
          errors.remove(rule.name());
        } catch (RuntimeException e) {
          failed(rule.name(), e);
        }
      }
    } finally {
      deliver();
    }
  }

  /** The messages of a configured rule do not depend on what is set in the pages. */
  private SiteSetting siteOf(Rule rule) {
    return ruleSet.isConfigured(rule.name())
        ? SiteSetting.getDefaultInstance()
        : StoredSite.in(parts.catalogue().state().registers());
  }

  private void forgetOtherRules() {
    removed.forEach(store::delete);
    removed.clear();
    var others = new HashSet<>(store.names());
    others.removeAll(names());
    orphanedAt.keySet().retainAll(others);
    for (String name : others) {
      if (time.elapsed() - orphanedAt.computeIfAbsent(name, key -> time.elapsed())
          > ORPHAN_MICROS) {
        store.delete(name);
      }
    }
  }

  private void save(Rule rule, AlertLedger before, AlertLedger next) {
    if (next.equals(before)) {
      return;
    }
    boolean unstored = store.isUnstored(rule.name());
    store.save(rule.name(), next);
    if (!unstored && store.isUnstored(rule.name())) {
      LOG.error("alert {}: {}", rule.name(), TOO_LARGE);
    }
    next.outbox().stream()
        .skip(next.outbox().size() - (next.sequence() - before.sequence()))
        .forEach(message -> LOG.info("alert {}", MessageText.subject(message)));
  }

  /** Stores the outcomes of finished attempts, and starts the next ones. */
  private void deliver() {
    var ledgers = new LinkedHashMap<Rule, AlertLedger>();
    var unsaved = new HashSet<String>();
    for (Rule rule : active()) {
      try {
        AlertLedger before = store.load(rule.name());
        var overtaken = new HashSet<String>();
        AlertLedger applied = outbox.apply(rule, before, overtaken);
        AlertLedger next = Outbox.bounded(applied, time.now());
        save(rule, before, next);
        ledgers.put(rule, next);
        int lost = overtaken.size() + applied.outbox().size() - next.outbox().size();
        if (lost > 0) {
          LOG.error("alert {}: {} undelivered messages were dropped", rule.name(), lost);
          dropped.merge(rule.name(), (long) lost, Long::sum);
          metrics.dropped.increment(lost);
        }
      } catch (RuntimeException e) {
        unsaved.add(rule.name());
        failed(rule.name(), e);
      }
    }
    outbox.stored(unsaved);
    if (!closing) {
      outbox.start(ledgers, time.elapsed()).forEach(this::send);
    }
  }

  private void send(Attempt attempt) {
    Promise<Void> noted = Promise.promise();
    deliveries.add(noted.future());
    Courier courier = courier();
    context.runOnContext(started ->
        courier
            .send(attempt)
            .onSuccess(results -> {
              if (!thread.isShutdown()) {
                thread.execute(() -> finish(attempt.message(), results, noted));
              }
            }));
  }

  private void finish(AlertMessage message, Map<Destination, Result> results, Promise<Void> noted) {
    results.forEach((to, result) -> {
      String failure = result.failure();
      outbox.finish(message, to, result, time.elapsed());
      metrics.deliveries(to.channel(), failure.isEmpty()).increment();
      if (!failure.isEmpty() && !failure.equals(message.getFailuresOrDefault(to.key(), ""))) {
        LOG.warn(
            "alert {}: delivery to {} failed and is retried: {}", message.getAlert(), to, failure);
      }
    });
    if (parts.isLeader().getAsBoolean()) {
      deliver();
      publish();
    }
    deliveries.remove(noted.future());
    noted.complete();
  }

  private void failed(String rule, RuntimeException e) {
    Throwable cause = e instanceof CompletionException && e.getCause() != null ? e.getCause() : e;
    String text = "not evaluated: " + Objects.requireNonNullElse(cause.getMessage(), cause);
    if (errors.put(rule, text) == null && !closing) {
      LOG.warn("alert {}: {}", rule, text);
    }
  }

  private void publish() {
    states = Stream.concat(active().stream().map(this::state), ruleSet.inactive.stream()).toList();
  }

  private RuleState state(Rule rule) {
    String name = rule.name();
    Set<String> networks = Set.of();
    AlertLedger ledger = AlertLedger.EMPTY;
    try {
      ledger = store.load(name);
      networks = evaluator.networks(rule, ledger);
    } catch (RuntimeException e) {
      failed(name, e);
    }
    var destinations = new ArrayList<DestinationState>();
    for (Destination to : Destination.of(rule)) {
      int pending = Outbox.pending(ledger, to).size();
      String failure = outbox.failure(ledger, to);
      destinations.add(new DestinationState(to.channel(), to.address(), pending, failure));
    }
    var problems = new ArrayList<Notice>();
    if (errors.containsKey(name)) {
      problems.add(Notice.warning(errors.get(name)));
    }
    ruleSet.warning(name).ifPresent(problems::add);
    if (ruleSet.configured.lacksServer(rule)
        && destinations.stream()
            .noneMatch(to -> to.failure().equals(AlertSettings.NO_MAIL_SERVER))) {
      problems.add(Notice.warning(AlertSettings.NO_MAIL_SERVER));
    }
    if (ruleSet.isConfigured(name) && ruleSet.stored.containsKey(name)) {
      problems.add(ChangeCode.ALERT_OVERRIDES_STORED.of());
    }
    if (store.isUnstored(name)) {
      problems.add(Notice.warning(TOO_LARGE));
    }
    if (dropped.containsKey(name)) {
      problems.add(
          Notice.warning(
              "%d undelivered messages were dropped; a reload clears this notice"
                  .formatted(dropped.get(name))));
    }
    return new RuleState(
        name,
        rule.when(),
        rule.lasting(),
        networks,
        ledger.firing(),
        destinations,
        problems,
        errors.containsKey(name) ? Evaluation.UNKNOWN : evaluator.evaluation(rule),
        ruleSet.definition(name),
        ruleSet.terms(rule));
  }
}
