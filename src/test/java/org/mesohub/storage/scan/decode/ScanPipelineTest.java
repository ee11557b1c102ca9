package org.mesohub.storage.scan.decode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.mesohub.storage.scan.ChunkSource;
import org.mesohub.storage.segment.Chunk;
import org.mesohub.storage.segment.ChunkId;
import org.mesohub.storage.segment.Manifest;

class ScanPipelineTest {
  private final AtomicInteger started = new AtomicInteger();
  private final List<Runnable> queued = new ArrayList<>();
  private final List<List<ChunkId>> announced = new ArrayList<>();
  private final ChunkSource source =
      new ChunkSource() {
        @Override
        public Manifest manifest(ChunkId id) {
          throw new AssertionError("not asked for");
        }

        @Override
        public Chunk chunk(ChunkId id) {
          throw new AssertionError("not asked for");
        }

        @Override
        public void prefetch(List<ChunkId> ids) {
          announced.add(ids);
        }
      };

  private ScanPipeline<Integer> pipeline(int works, Executor executor, int lookAhead) {
    List<ScanTask> list =
        IntStream.range(0, works)
            .mapToObj(i ->
                new ScanTask(
                    () -> {
                      started.incrementAndGet();
                      return () -> null;
                    },
                    i % 5 != 4,
                    List.of(ChunkId.of(new byte[] {(byte) i}))))
            .toList();
    var number = new AtomicInteger();
    return new ScanPipeline<>(
        list, source, hits -> List.of(number.incrementAndGet()), executor, lookAhead);
  }

  @Test
  void computesNoFurtherAheadThanToldAndNeverWaitsForABusyPool() {
    ScanPipeline<Integer> pipeline = pipeline(20, queued::add, 3);
    assertThat(pipeline.next()).isEqualTo(1);
    assertThat(queued).hasSize(3);
    assertThat(started).hasValue(1);
    queued.forEach(Runnable::run);
    assertThat(started).hasValue(3);
    assertThat(pipeline.next()).isEqualTo(2);
    assertThat(queued).hasSize(4);
  }

  @Test
  void runsEveryWorkOnce() {
    ScanPipeline<Integer> pipeline = pipeline(20, Runnable::run, 3);
    int results = 0;
    while (pipeline.next() != null) {
      results++;
    }
    assertThat(results).isEqualTo(16);
    assertThat(started).hasValue(20);
    assertThat(announced.stream().mapToInt(List::size).sum()).isEqualTo(20);
  }

  @Test
  void doesNothingMoreOnceClosed() {
    ScanPipeline<Integer> pipeline = pipeline(20, queued::add, 3);
    pipeline.next();
    pipeline.close();
    pipeline.close();
    queued.forEach(Runnable::run);
    assertThat(started).hasValue(1);
    assertThatThrownBy(pipeline::next).isInstanceOf(CancellationException.class);
  }

  @Test
  void passesFailuresOnAsTheyAre() {
    var failure = new IllegalStateException("chunk is gone");
    ScanTask bad =
        new ScanTask(
            () -> {
              throw failure;
            },
            true,
            List.of());
    for (Executor executor : new Executor[] {null, Runnable::run, queued::add}) {
      var pipeline = new ScanPipeline<>(List.of(bad), source, hits -> List.of(1), executor, 2);
      assertThatThrownBy(pipeline::next).isSameAs(failure);
    }
  }
}
