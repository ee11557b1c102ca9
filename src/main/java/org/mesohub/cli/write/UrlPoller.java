package org.mesohub.cli.write;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.mesohub.cli.Console;
import org.mesohub.cli.client.CallException;
import org.mesohub.cli.client.NodeClient;
import org.mesohub.cli.terminal.ExitCode;
import org.mesohub.cli.terminal.StopSignal;
import org.mesohub.input.feed.Receipts;
import org.mesohub.input.feed.fetch.Fetcher;
import org.mesohub.input.feed.fetch.Validators;
import org.mesohub.proto.v1.PutHeader;
import org.mesohub.support.net.FetchException;
import org.mesohub.support.net.WebAddress;

/**
 * Puts URLs again and again, each on its own thread, until the process is stopped or the node
 * refuses the caller.
 *
 * @param headers makes the header for a source name
 */
record UrlPoller(
    Console console,
    NodeClient client,
    Fetcher fetcher,
    FeedReport report,
    Function<String, PutHeader> headers,
    Duration every,
    int retries) {

  private static final String AFTER_LOSS =
      "the current content is put again, but rows that the URL no longer has cannot be: put them"
          + " from an archive";

  int run(List<WebAddress> addresses, int parallel) {
    ExecutorService pool = Executors.newFixedThreadPool(addresses.size());
    var turns = new Semaphore(parallel, true);
    try (var stop = new StopSignal()) {
      CompletionService<Boolean> ended = new ExecutorCompletionService<>(pool);
      for (WebAddress address : addresses) {
        var unused = ended.submit(() -> pollUntilStopped(address, stop, turns), true);
      }
      for (int i = 0; i < addresses.size(); i++) {
        ended.take().get();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (ExecutionException e) {
      throw e.getCause() instanceof RuntimeException known
          ? known
          : new IllegalStateException("polling failed unexpectedly", e.getCause());
    } finally {
      pool.shutdownNow();
    }
    return ExitCode.INTERRUPTED;
  }

  private void pollUntilStopped(WebAddress address, StopSignal stop, Semaphore turns) {
    var put =
        new UrlPut(
            client,
            fetcher,
            retries,
            text -> console.message(address + ": " + text),
            time -> sleepWithoutTurn(time, stop, turns),
            sent -> {});
    var known = new AtomicReference<>(Validators.NONE);
    try {
      var receipts =
          new Receipts(
              new NodeReceipts(client), null, text -> console.message(address + ": " + text));
      while (true) {
        long start = System.nanoTime();
        Duration retryAfter = Duration.ZERO;
        turns.acquireUninterruptibly();
        try {
          stop.sleep(Duration.ZERO);
          if (receipts.reconcile(AFTER_LOSS, micros -> known.set(Validators.NONE))) {
            known.set(poll(put, address, Objects.requireNonNull(known.get()), receipts));
          }
        } catch (FetchException e) {
          retryAfter = e.retryAfter();
          console.message(address + ": " + e.getMessage() + "; polling goes on");
        } catch (CallException e) {
          if (e.isCallerRefused()) {
            throw e;
          }
          client.moveOn();
          console.message(address + ": " + e.getMessage() + "; polling goes on");
        } finally {
          turns.release();
        }
        Duration rest = every.minusNanos(System.nanoTime() - start);
        stop.sleep(rest.compareTo(retryAfter) > 0 ? rest : retryAfter);
      }
    } catch (StopSignal.Stopped e) {
      // The only orderly end.
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Keeps a failing URL from delaying the others. */
  private static void sleepWithoutTurn(Duration time, StopSignal stop, Semaphore turns) {
    turns.release();
    try {
      stop.sleep(time);
    } finally {
      turns.acquireUninterruptibly();
    }
  }

  /** Returns the validators of the latest version that was stored. */
  private Validators poll(UrlPut put, WebAddress address, Validators known, Receipts receipts) {
    Optional<UrlPut.Result> result = put.put(address, headers.apply(address.name()), known);
    result.ifPresent(done -> report.print(address.toString(), done.response()));
    // The store may have been replaced between the attempts of this put.
    if (result.isPresent() && receipts.isIntact()) {
      receipts.add(result.get().token());
    }
    return result
        .filter(done -> !PutReport.isUnreadable(done.response()))
        .map(UrlPut.Result::validators)
        .orElse(known);
  }
}
