package org.mesohub.node;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * The program rtl_433 with a simulated rtl_tcp radio. It publishes only for a live input: with
 * {@code -y} or {@code -r}, it exits before it has connected to the broker.
 */
final class RtlReceiver implements AutoCloseable {
  /** A Nexus sensor with the id 90 on channel 1, at 21.5 °C and 48 %. */
  private static final String BITS = "01011010" + "1000" + "000011010111" + "1111" + "00110000";

  private static final byte[] CARRIER = {-6, -128, -128, -6, 5, -128, -128, 5};

  private final Process process;
  private final Socket radio;

  RtlReceiver(int brokerPort) throws IOException {
    try (var server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      String command =
          "rtl_433 -c 0 -R 19 -M time:unix -d rtl_tcp:127.0.0.1:%d -F mqtt://127.0.0.1:%d"
              .formatted(server.getLocalPort(), brokerPort);
      process =
          new ProcessBuilder(command.split(" "))
              .redirectErrorStream(true)
              .redirectOutput(ProcessBuilder.Redirect.DISCARD)
              .start();
      server.setSoTimeout(120_000);
      radio = server.accept();
    }
    byte[] magic = "RTL0".getBytes(StandardCharsets.US_ASCII);
    radio.getOutputStream().write(ByteBuffer.allocate(12).put(magic).putInt(5).putInt(29).array());
  }

  /** Sends the sensor's twelve repetitions, as I/Q samples at 250 kHz. */
  void transmit() {
    var samples = new ByteArrayOutputStream();
    silence(samples, 600_000);
    for (char bit : (BITS + "S").repeat(12).toCharArray()) {
      for (int i = 0; i < 31; i++) {
        samples.writeBytes(CARRIER);
      }
      silence(samples, bit == '0' ? 1_000 : bit == '1' ? 2_000 : 4_000);
    }
    try {
      samples.writeTo(radio.getOutputStream());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void silence(ByteArrayOutputStream samples, int micros) {
    byte[] level = new byte[micros / 2];
    Arrays.fill(level, (byte) 128);
    samples.writeBytes(level);
  }

  @Override
  public void close() throws IOException {
    process.destroyForcibly();
    radio.close();
  }
}
