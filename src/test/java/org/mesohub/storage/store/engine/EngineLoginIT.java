package org.mesohub.storage.store.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mesohub.storage.store.ChunkStoreContract.await;
import static org.mesohub.storage.store.ChunkStoreContract.patient;

import com.mongodb.ConnectionString;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.mongo.MongoClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.bson.BsonBinary;
import org.bson.BsonDocument;
import org.bson.RawBsonDocument;
import org.bson.codecs.BsonDocumentCodec;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.storage.segment.ChunkId;
import org.mesohub.storage.store.ChunkStore;
import org.mesohub.storage.store.ChunkStore.Blob;
import org.mesohub.storage.store.EmbeddedMongo;
import org.mesohub.storage.store.MongoOptions;
import org.mesohub.storage.store.MongoVerticle;

class EngineLoginIT {
  private static final int OP_QUERY = 2004;
  private static final int OP_MSG = 2013;
  private static final byte[] CONTENT = {1, 2, 3};

  @TempDir Path folder;
  private final Vertx vertx = Vertx.vertx();
  private EmbeddedMongo engine;
  private ChunkStore store;

  @BeforeEach
  void storeAChunk() throws Exception {
    // Longer than the path of a Unix socket may be.
    engine = EmbeddedMongo.open(folder.resolve("x".repeat(200)), 0);
    var verticle = new MongoVerticle(patient(engine.connectionString()));
    await(vertx.deployVerticle(verticle));
    store = verticle.chunks();
    await(store.put(List.of(new Blob(ChunkId.of(CONTENT), CONTENT))));
  }

  @AfterEach
  void theChunkIsStillServed() throws Exception {
    try {
      assertThat(await(store.get(ChunkId.of(CONTENT)))).isEqualTo(CONTENT);
    } finally {
      await(vertx.close());
      engine.close();
    }
  }

  @Test
  void aDriverWithoutTheSecretCanNeitherReadNorDrop() throws Exception {
    MongoClient stranger = client("mongodb://127.0.0.1:" + engine.port());
    for (var attempt :
        List.of(
            stranger.find("chunks", new JsonObject()),
            stranger.getCollections(),
            stranger.insert("chunks", new JsonObject()),
            stranger.removeDocuments("chunks", new JsonObject()),
            stranger.dropCollection("chunks"))) {
      assertThatThrownBy(() -> await(attempt)).hasStackTraceContaining("error 13 (Unauthorized)");
    }
    assertThat(await(client(engine.connectionString()).count("chunks", new JsonObject()))).isOne();
  }

  @Test
  void theSecretOfAnotherEngineOrAnEarlierStartIsRejected() {
    String earlier;
    try (EmbeddedMongo other = EmbeddedMongo.open(folder.resolve("other"), 0)) {
      earlier = password(other);
    }
    try (EmbeddedMongo other = EmbeddedMongo.open(folder.resolve("other"), 0)) {
      for (String wrong : List.of(earlier, password(engine))) {
        MongoClient stranger = client(other.connectionString().replace(password(other), wrong));
        assertThatThrownBy(() -> await(stranger.getCollections()))
            .hasStackTraceContaining("error 18 (AuthenticationFailed)");
      }
    }
  }

  @Test
  void legacyQueriesAndCommandsHiddenBehindAHandshakeAreNotExecuted() throws Exception {
    try (Socket socket = connect()) {
      socket.getOutputStream().write(query(bson("{drop: 'chunks'}")));
      assertThat(read(socket).getNumber("code").intValue()).isEqualTo(EngineLogin.UNAUTHORIZED);
      socket.getOutputStream().write(message(bson("{isMaster: 1, drop: 'chunks'}")));
      assertThat(read(socket)).containsKey("maxWireVersion");
      socket.getOutputStream().write(message(bson("{drop: 'chunks', $db: 'mesohub'}")));
      assertThat(read(socket).getNumber("code").intValue()).isEqualTo(EngineLogin.UNAUTHORIZED);
    }
  }

  @Test
  void aLoginWithoutAPasswordClosesTheConnection() throws Exception {
    for (String payload : List.of("", "\0", "\0mesohub\0")) {
      try (Socket socket = connect()) {
        socket.getOutputStream().write(message(login(payload)));
        assertThat(read(socket).getNumber("code").intValue())
            .isEqualTo(EngineLogin.AUTHENTICATION_FAILED);
        assertThat(socket.getInputStream().read()).isEqualTo(-1);
      }
    }
  }

  @Test
  void lengthsThatAnAnonymousClientClaimsAreNotAllocated() throws Exception {
    byte[] hugeBinary = login("abcd");
    // The binary's length, its subtype, four bytes and the end of the document.
    littleEndian(hugeBinary).putInt(hugeBinary.length - 10, Integer.MAX_VALUE - 8);
    byte[] hugeMessage = littleEndian(new byte[4]).putInt(40_000_000).array();
    for (byte[] bytes : List.of(message(hugeBinary), hugeMessage)) {
      try (Socket socket = connect()) {
        socket.getOutputStream().write(bytes);
        assertThat(socket.getInputStream().read()).isEqualTo(-1);
      }
    }
  }

  @Test
  void anonymousConnectionsAreBoundedAndDoNotLockTheNodeOut() throws Exception {
    List<Socket> sockets = new ArrayList<>();
    try {
      for (int i = 0; i <= EngineServer.ANONYMOUS_MAX; i++) {
        Socket socket = connect();
        sockets.add(socket);
        socket.getOutputStream().write(message(bson("{isMaster: 1}")));
        read(socket);
      }
      assertThat(sockets.get(0).getInputStream().read()).isEqualTo(-1);
      assertThat(await(client(engine.connectionString()).getCollections())).contains("chunks");
    } finally {
      for (Socket socket : sockets) {
        socket.close();
      }
    }
  }

  @Test
  void optionsDoNotShowTheSecret() {
    assertThat(MongoOptions.of(engine.connectionString()).toString())
        .doesNotContain(password(engine));
  }

  private MongoClient client(String uri) {
    return MongoClient.create(
        vertx, new JsonObject().put("connection_string", uri).put("db_name", "mesohub"));
  }

  private static String password(EmbeddedMongo of) {
    return new String(new ConnectionString(of.connectionString()).getPassword());
  }

  private Socket connect() throws IOException {
    var socket = new Socket(InetAddress.getLoopbackAddress(), engine.port());
    socket.setSoTimeout(30_000);
    return socket;
  }

  private static byte[] login(String payload) {
    return bytes(
        BsonDocument.parse("{saslStart: 1, mechanism: 'PLAIN'}")
            .append("payload", new BsonBinary(payload.getBytes(StandardCharsets.UTF_8))));
  }

  private static byte[] bson(String json) {
    return bytes(BsonDocument.parse(json));
  }

  private static byte[] bytes(BsonDocument document) {
    var buffer = new RawBsonDocument(document, new BsonDocumentCodec()).getByteBuffer();
    byte[] bytes = new byte[buffer.remaining()];
    buffer.get(bytes);
    return bytes;
  }

  private static byte[] message(byte[] body) {
    return frame(OP_MSG, new byte[1], body);
  }

  private static byte[] query(byte[] body) {
    return frame(
        OP_QUERY, ("mesohub.$cmd" + "\0".repeat(9)).getBytes(StandardCharsets.UTF_8), body);
  }

  private static byte[] frame(int opCode, byte[] prefix, byte[] body) {
    ByteBuffer frame = littleEndian(new byte[20 + prefix.length + body.length]);
    frame.putInt(frame.capacity()).putInt(1).putInt(0).putInt(opCode).putInt(0);
    return frame.put(prefix).put(body).array();
  }

  private static BsonDocument read(Socket socket) throws IOException {
    ByteBuffer header = littleEndian(socket.getInputStream().readNBytes(16));
    byte[] rest = socket.getInputStream().readNBytes(header.getInt(0) - 16);
    int body = header.getInt(12) == OP_MSG ? 5 : 20;
    return new RawBsonDocument(rest, body, rest.length - body);
  }

  private static ByteBuffer littleEndian(byte[] bytes) {
    return ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
  }
}
