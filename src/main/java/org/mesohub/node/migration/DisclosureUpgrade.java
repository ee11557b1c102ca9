package org.mesohub.node.migration;

import com.google.protobuf.ByteString;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.mesohub.api.ApiException;
import org.mesohub.api.Commits;
import org.mesohub.api.NetworkScope;
import org.mesohub.api.StationEdits;
import org.mesohub.api.settings.StoredAccess;
import org.mesohub.api.settings.StoredDisclosures;
import org.mesohub.cluster.raft.CatalogueLog;
import org.mesohub.node.service.DisclosureChoices;
import org.mesohub.node.service.NetworkContents;
import org.mesohub.observation.Sensitivity;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.station.Disclosure;
import org.mesohub.proto.internal.v1.Entry;
import org.mesohub.query.local.Blocking;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.catalog.Registers;
import org.mesohub.storage.scan.Selection;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes the choices for the networks that a release without any has shown outside the organisation:
 * their columns of unknown meaning stay visible. What they no longer show is listed in the status
 * until an administrator has seen it. Each step can be repeated, so a new leader finishes what
 * another began.
 */
public final class DisclosureUpgrade {
  private static final Logger LOG = LoggerFactory.getLogger(DisclosureUpgrade.class);

  /** The register that says that the networks of an earlier release have been looked for. */
  private static final String BEGUN = "disclosure-upgrade";

  /** Prefix of the registers that say what a network has begun to withhold; its name follows. */
  private static final String WITHHELD = "disclosure-withheld/";

  private static final ByteString YES = ByteString.copyFromUtf8("1");
  private static final long POLL_MS = 250;
  private static final long RETRY_MS = 2_000;
  private static final long TIMEOUT_MS = 30_000;

  /** How long after the start it waits for the peers that have columns of a network. */
  private static final long PEERS_WAIT_MICROS = 60_000_000;

  private final DisclosureChoices choices;
  private final CatalogueLog catalogue;
  private final LongSupplier clockMicros;
  private final long startMicros;

  public DisclosureUpgrade(DisclosureChoices choices, LongSupplier clockMicros) {
    this.choices = choices;
    this.catalogue = choices.catalogue();
    this.clockMicros = clockMicros;
    this.startMicros = clockMicros.getAsLong();
  }

  /** One line of the status for each network that withholds something since the upgrade. */
  public static List<String> notices(Registers registers) {
    return registers.startingWith(WITHHELD).entrySet().stream()
        .map(one ->
            "since the upgrade, network %1$s withholds from visitors and partners: %2$s; review that with 'mesohub access show %1$s', which ends this message"
                .formatted(
                    one.getKey().substring(WITHHELD.length()),
                    one.getValue().bytes().toStringUtf8()))
        .toList();
  }

  /** Removes the notices of some networks. Blocks. */
  public static void acknowledge(CatalogueLog catalogue, Predicate<String> networks) {
    names(catalogue.state().registers(), WITHHELD).stream()
        .filter(networks)
        .forEach(name -> set(catalogue, WITHHELD + name, ByteString.EMPTY));
  }

  public void start(Vertx vertx, BooleanSupplier isLeader) {
    schedule(vertx, isLeader, POLL_MS);
  }

  private void schedule(Vertx vertx, BooleanSupplier isLeader, long delayMs) {
    vertx.setTimer(
        delayMs,
        timer -> {
          if (!isLeader.getAsBoolean() || !isDue(catalogue.state())) {
            schedule(vertx, isLeader, POLL_MS);
            return;
          }
          vertx
              .executeBlocking(this::proceed, false)
              .onFailure(e ->
                  LOG.debug("the choices of what networks show are not complete; trying again", e))
              .onComplete(done ->
                  schedule(
                      vertx, isLeader, done.succeeded() && done.result() ? POLL_MS : RETRY_MS));
        });
  }

  private boolean isDue(CatalogueState state) {
    Registers registers = state.registers();
    return (registers.get(BEGUN) == null && state.commit() > 0)
        || !registers.startingWith(StoredDisclosures.PENDING).isEmpty();
  }

  /** Returns whether no network is left. */
  private boolean proceed() {
    Registers registers = catalogue.confirmed().registers();
    if (registers.get(BEGUN) == null) {
      if (hasEarlierCommits()) {
        offered(registers, true)
            .forEach(network -> set(catalogue, StoredDisclosures.PENDING + network, YES));
      }
      set(catalogue, BEGUN, YES);
    }
    List<String> pending = names(catalogue.state().registers(), StoredDisclosures.PENDING);
    // The rows of a paused network may not have been restored yet.
    Set<String> offered = pending.isEmpty() ? Set.of() : offered(registers, false);
    boolean isDone = true;
    for (String name : pending) {
      String network = choices.storedName(name);
      if (offered.contains(network) && adopt(network)) {
        set(catalogue, StoredDisclosures.PENDING + name, ByteString.EMPTY);
      } else {
        isDone = false;
      }
    }
    return isDone;
  }

  private boolean hasEarlierCommits() {
    var earlier =
        new Commits.Filter(0, Long.MAX_VALUE, new TimeRange(0, startMicros), "", "", "", 1);
    Commits.Page page =
        Blocking.await(choices.access().local().commits().list(earlier), TIMEOUT_MS, "the commits");
    return !page.changes().isEmpty() || page.recordedFrom() > 1;
  }

  /** The networks that visitors or partners read. */
  private Set<String> offered(Registers registers, boolean withPaused) {
    var networks = new TreeSet<String>();
    StoredDisclosures.offered(registers, withPaused)
        .forEach(name -> networks.add(choices.storedName(name)));
    if (choices.access().principals().visitor().scope().equals(NetworkScope.PUBLIC)) {
      networks.addAll(choices.access().known());
    }
    return networks;
  }

  /** Returns false if it has to be repeated. */
  private boolean adopt(String network) {
    if (!choices.records(network).isEmpty()) {
      return true;
    }
    NetworkContents contents = choices.contents(network);
    if (contents.isIncomplete() && clockMicros.getAsLong() - startMicros < PEERS_WAIT_MICROS) {
      return false;
    }
    Registers registers = catalogue.state().registers();
    var chosen =
        new Disclosure(
            false,
            has(StoredAccess.PUBLISHED.in(registers).keySet(), network),
            Set.copyOf(contents.variables(Sensitivity.UNKNOWN)),
            Set.of(),
            Set.of());
    boolean isShared = has(StoredDisclosures.shared(registers, false), network);
    boolean hadIndoor = isShared || !has(StoredAccess.OUTDOOR.in(registers).keySet(), network);
    var lost = new ArrayList<>(contents.withheld(hadIndoor ? chosen : chosen.withIndoor(true)));
    if (contents.hasPrivateNotes()) {
      lost.add("notes");
    }
    if (isShared && hasReasons(network)) {
      lost.add("the reasons of edits");
    }
    set(catalogue, WITHHELD + network, ByteString.copyFromUtf8(String.join("; ", lost)));
    if (!chosen.equals(Disclosure.DEFAULT)) {
      choices.update(network, before -> chosen);
    }
    return true;
  }

  private boolean has(Set<String> names, String network) {
    return names.stream().map(choices::storedName).anyMatch(network::equals);
  }

  private boolean hasReasons(String network) {
    var all =
        new StationEdits.Filter(
            Selection.ALL.withNetworks(Set.of(network)), Set.of(), false, 0, any -> true);
    return Blocking.await(choices.access().local().edits().list(all), TIMEOUT_MS, "the edits")
        .stream()
        .anyMatch(one -> !one.edit().reason().isEmpty());
  }

  private static List<String> names(Registers registers, String prefix) {
    return registers.startingWith(prefix).keySet().stream()
        .map(name -> name.substring(prefix.length()))
        .toList();
  }

  private static void set(CatalogueLog catalogue, String register, ByteString value) {
    Registers registers = catalogue.state().registers();
    if ((registers.get(register) != null || !value.isEmpty())
        && !catalogue
            .propose(Entry.newBuilder().setSetRegister(registers.change(register, value)))
            .hasDone()) {
      throw ApiException.unavailable("the register " + register + " could not be set: try again");
    }
  }
}
