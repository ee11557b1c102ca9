package org.mesohub.node.metrics;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.core.instrument.binder.jvm.ClassLoaderMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmGcMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmInfoMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmThreadMetrics;
import io.micrometer.core.instrument.binder.system.FileDescriptorMetrics;
import io.micrometer.core.instrument.binder.system.ProcessorMetrics;
import io.micrometer.core.instrument.binder.system.UptimeMetrics;
import io.micrometer.core.instrument.config.MeterFilter;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Micrometer's JVM metrics, and the standard process metrics of Prometheus that it lacks. */
final class ProcessMetrics implements AutoCloseable {
  private static final Path STATUS = Path.of("/proc/self/status");
  private static final Pattern RESIDENT = Pattern.compile("VmRSS:\\s+(\\d+) kB");

  private static final Map<String, String> RENAMED =
      Map.of("process.files.open", "process.open.fds", "process.files.max", "process.max.fds");

  /** Gives Micrometer's meters the names that Prometheus has for them. */
  static final MeterFilter STANDARD_NAMES =
      new MeterFilter() {
        @Override
        public Meter.Id map(Meter.Id id) {
          String name = RENAMED.get(id.getName());
          return name == null ? id : id.withName(name).withBaseUnit(null);
        }
      };

  private final JvmGcMetrics collections = new JvmGcMetrics();

  /** A field, because meters refer only weakly to what they measure. */
  private final List<MeterBinder> binders =
      List.of(
          collections,
          new JvmInfoMetrics(),
          new JvmMemoryMetrics(),
          new JvmThreadMetrics(),
          new ClassLoaderMetrics(),
          new ProcessorMetrics(),
          new FileDescriptorMetrics(),
          new UptimeMetrics());

  ProcessMetrics(MeterRegistry registry) {
    binders.forEach(binder -> binder.bindTo(registry));
    FunctionCounter nanos = registry.find("process.cpu.time").functionCounter();
    if (nanos != null) {
      FunctionCounter.builder("process.cpu.seconds", nanos, time -> time.count() / 1e9)
          .register(registry);
    }
    if (Files.isReadable(STATUS)) {
      Gauge.builder("process.resident.memory.bytes", ProcessMetrics::residentBytes)
          .register(registry);
    }
  }

  private static double residentBytes() {
    try {
      Matcher line = RESIDENT.matcher(Files.readString(STATUS, StandardCharsets.ISO_8859_1));
      return line.find() ? Double.parseDouble(line.group(1)) * 1024 : Double.NaN;
    } catch (IOException e) {
      return Double.NaN;
    }
  }

  @Override
  public void close() {
    collections.close();
  }
}
