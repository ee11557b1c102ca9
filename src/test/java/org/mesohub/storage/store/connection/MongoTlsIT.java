package org.mesohub.storage.store.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mesohub.storage.store.ChunkStoreContract.await;
import static org.mesohub.storage.store.ChunkStoreContract.failure;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.mesohub.storage.segment.ChunkId;
import org.mesohub.storage.store.ChunkStore.Blob;
import org.mesohub.storage.store.MongoOptions;
import org.mesohub.storage.store.MongoVerticle;
import org.mesohub.storage.store.Mongod;

/** Connections to a real mongod that requires TLS, a client certificate and a login. */
@Tag("long")
class MongoTlsIT {
  private static final String LOGIN = "feed:hunter%402@";
  private static final String X509 = "&authMechanism=MONGODB-X509";

  @TempDir static Path folder;
  private static Mongod server;

  private final Vertx vertx = Vertx.vertx();

  @BeforeAll
  static void startServer() throws Exception {
    var openssl = new OpenSsl(folder);
    String signed = " -CA ca.crt -CAkey ca.key -addext basicConstraints=CA:FALSE";
    openssl.certificate("ca", OpenSsl.EC, "-subj /CN=ca");
    openssl.certificate("stranger", OpenSsl.EC, "-subj /CN=stranger");
    openssl.certificate(
        "server",
        OpenSsl.EC,
        "-subj /O=servers/CN=db -addext subjectAltName=IP:127.0.0.1" + signed);
    openssl.certificate("ec", OpenSsl.EC, "-subj /CN=node1" + signed);
    openssl.certificate("rsa", "rsa:2048", "-subj /CN=node1" + signed);
    openssl.run("rsa -in rsa.key -traditional -out pkcs1.key");
    openssl.run("ec -in ec.key -out sec1.key");
    openssl.run("pkcs8 -topk8 -in rsa.key -out encrypted.key -passout pass:hunter&3");
    openssl.concatenate("pkcs1.pem", "pkcs1.key", "rsa.crt");
    openssl.concatenate("sec1.pem", "sec1.key", "ec.crt");
    openssl.concatenate("encrypted.pem", "rsa.crt", "encrypted.key");
    openssl.concatenate("bundle.crt", "stranger.crt", "ca.crt");
    server =
        Mongod.start(
            folder.resolve("db"),
            "--auth",
            "--tlsMode=requireTLS",
            "--tlsCAFile=" + folder.resolve("ca.crt"),
            "--tlsCertificateKeyFile=" + folder.resolve("server.pem"));
    String tls = "CA=ca.crt&KEY=ec.pem";
    String roles = "'roles': [{'role': 'readWrite', 'db': 'utah'}]";
    Mongod.runAt(uri("", "admin", tls), "{'createUser': 'root', 'pwd': 'root', 'roles': ['root']}");
    tls += "&authSource=admin";
    Mongod.runAt(
        uri("root:root@", "utah", tls), "{'createUser': 'feed', 'pwd': 'hunter@2', " + roles + "}");
    Mongod.runAt(uri("root:root@", "$external", tls), "{'createUser': 'CN=node1', " + roles + "}");
  }

  @AfterAll
  static void stopServer() throws Exception {
    if (server != null) {
      server.close();
    }
  }

  @AfterEach
  void close() throws Exception {
    await(vertx.close());
  }

  /** CA= and KEY= abbreviate the options that name files of the folder. */
  private static String uri(String login, String database, String options) {
    return "mongodb://"
        + login
        + server.address()
        + "/"
        + database
        + "?"
        + options
            .replace("CA=", "tlsCAFile=" + folder + "/")
            .replace("KEY=", "tlsCertificateKeyFile=" + folder + "/");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "tls=true&CA=ca.crt&KEY=ec.pem",
        "CA=bundle.crt&KEY=pkcs1.pem&compressors=snappy,zstd" + X509,
        "CA=ca.crt&KEY=sec1.pem&compressors=zlib&authSource=$external" + X509,
        "CA=ca.crt&KEY=encrypted.pem&tlsCertificateKeyFilePassword=hunter%263" + X509,
        "tlsAllowInvalidCertificates=true&KEY=rsa.pem&timeoutMS=20000" + X509
      })
  void storesChunksWithTheReadWriteRole(String options) throws Exception {
    var verticle =
        new MongoVerticle(
            MongoOptions.of(uri(options.contains(X509) ? "" : LOGIN, "utah", options)));
    await(vertx.deployVerticle(verticle));
    var bytes = new byte[200_000];
    new Random(options.hashCode()).nextBytes(bytes);
    ChunkId id = ChunkId.of(bytes);

    await(verticle.chunks().put(List.of(new Blob(id, bytes))));

    assertThat(await(verticle.chunks().get(id))).isEqualTo(bytes);
    assertThat(await(verticle.chunks().present(List.of(id)))).containsExactly(id);
    assertThat(await(verticle.space()).usedBytes()).isGreaterThan(bytes.length);
  }

  @ParameterizedTest
  @CsvSource({
    "CA=stranger.crt&KEY=ec.pem, check tlsCAFile",
    "tls=true, unable to find valid certification path",
    "CA=ca.crt, tlsCertificateKeyFile",
    "CA=ca.crt&KEY=stranger.pem, tlsCertificateKeyFile",
    "tls=false, TLS settings"
  })
  void explainsAFailedHandshake(String options, String cause) {
    assertUnavailable(uri(LOGIN, "utah", options), cause);
  }

  @Test
  void verifiesTheHostNameUnlessTheUriWaivesIt() throws Exception {
    String uri = uri("", "utah", "CA=ca.crt&KEY=ec.pem" + X509).replace("127.0.0.1", "localhost");
    assertUnavailable(uri, "matching localhost");
    await(deployWithRetries(uri + "&tlsAllowInvalidHostnames=true"));
  }

  @Test
  void failsWithoutRetriesOnWrongCredentials() {
    String tls = "CA=ca.crt&KEY=ec.pem";
    assertThat(failure(deployWithRetries(uri("feed:hunter4@", "utah", tls))))
        .hasMessageContainingAll("Authentication failed", "authSource")
        .hasMessageNotContaining("hunter");
    assertThat(failure(deployWithRetries(uri("", "ohio", tls + X509))))
        .hasMessageContainingAll("not authorized", "readWrite");
    String encrypted = uri("", "utah", "KEY=encrypted.pem");
    assertThatThrownBy(() -> await(deployWithRetries(encrypted)))
        .hasMessageContaining("is encrypted");
    assertThatThrownBy(
            () -> await(deployWithRetries(encrypted + "&tlsCertificateKeyFilePassword=hunter4")))
        .hasMessageContaining("cannot be decrypted")
        .hasMessageNotContaining("hunter");
  }

  @Test
  void reportsAnAbsentServerAndWaitsForIt() throws Exception {
    try (Mongod late = Mongod.stopped(folder.resolve("late"))) {
      String uri = late.uri("utah") + "?appName=late";
      Future<String> deployed = deployWithRetries(uri + "&serverSelectionTimeoutMS=50");
      assertUnavailable(uri, "Connection refused");
      assertThat(deployed.isComplete()).isFalse();

      late.start();

      await(deployed);
      assertUnavailable(uri + "&replicaSet=rs", "replicaSet");
      assertUnavailable(uri + "&tls=true", "TLS");
    }
  }

  private Future<String> deployWithRetries(String uri) {
    return vertx.deployVerticle(new MongoVerticle(MongoOptions.of(uri), Duration.ofHours(1)));
  }

  /** Starts with a short timeout, and doubles it until the first heartbeat has had its result. */
  private void assertUnavailable(String uri, String cause) {
    String message = "";
    for (int ms = 200; ms < 20_000 && !message.contains(cause); ms *= 2) {
      var options = MongoOptions.of(uri + "&serverSelectionTimeoutMS=" + ms);
      message = failure(vertx.deployVerticle(new MongoVerticle(options))).getMessage();
    }
    assertThat(message).contains(cause).doesNotContain("hunter", "the disk");
  }
}
