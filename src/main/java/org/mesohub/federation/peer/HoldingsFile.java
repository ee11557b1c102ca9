package org.mesohub.federation.peer;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.AnnouncedNetwork;
import org.mesohub.api.ListedSettings;
import org.mesohub.support.disk.DurableFile;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The stored knowledge of one peer: this record as JSON, compressed by gzip for its checksum.
 *
 * @param joint as in the peer's settings, on which the names of networks depend
 * @param former the former names of own networks, on which they also depend
 * @param settings what its last station list said, which copies need while it is down
 */
public record HoldingsFile(
    int format,
    @Nullable Set<String> joint,
    Set<String> former,
    PeerHoldings holdings,
    List<AnnouncedNetwork> announced,
    @Nullable ListedSettings settings) {
  private static final Logger LOG = LoggerFactory.getLogger(HoldingsFile.class);
  private static final int FORMAT = 1;
  private static final Gson JSON = new GsonBuilder().enableComplexMapKeySerialization().create();

  public static HoldingsFile of(PeerTracker peer) {
    return new HoldingsFile(
        FORMAT,
        peer.peer().joint(),
        peer.former(),
        peer.remembered(),
        peer.announced(),
        peer.listedSettings());
  }

  /** Restores a tracker, unless the file is missing, damaged, or of another format or naming. */
  public static void restore(Path file, PeerTracker peer) {
    if (!Files.exists(file)) {
      return;
    }
    try (var in = new GZIPInputStream(new ByteArrayInputStream(Files.readAllBytes(file)))) {
      HoldingsFile stored =
          JSON.fromJson(new String(in.readAllBytes(), StandardCharsets.UTF_8), HoldingsFile.class);
      if (stored.format == FORMAT
          && Objects.equals(stored.joint, peer.peer().joint())
          && peer.former().equals(stored.former)) {
        stored
            .holdings
            .stations()
            .replaceAll((network, ids) ->
                ids.stream().collect(Collectors.toCollection(PeerHoldings::newIds)));
        peer.restore(
            stored.holdings,
            List.copyOf(stored.announced),
            Objects.requireNonNullElse(stored.settings, ListedSettings.NONE));
      }
    } catch (IOException | RuntimeException e) {
      LOG.warn(
          "{} cannot be read, so the holdings of peer {} are unknown until it responds: {}",
          file,
          peer.cluster(),
          e.toString());
    }
  }

  public void write(Path file) throws IOException {
    var bytes = new ByteArrayOutputStream();
    try (var out = new GZIPOutputStream(bytes)) {
      out.write(JSON.toJson(this).getBytes(StandardCharsets.UTF_8));
    }
    DurableFile.write(file, ByteBuffer.wrap(bytes.toByteArray()));
  }
}
