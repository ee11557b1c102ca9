package org.mesohub.storage.store.engine;

import de.bwaldvogel.mongo.bson.BinData;
import de.bwaldvogel.mongo.bson.Document;
import de.bwaldvogel.mongo.wire.message.MessageHeader;
import de.bwaldvogel.mongo.wire.message.MongoMessage;
import de.bwaldvogel.mongo.wire.message.MongoQuery;
import de.bwaldvogel.mongo.wire.message.MongoReply;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;
import java.util.Set;
import org.bson.BsonBinaryReader;
import org.bson.BsonType;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Guards one connection to the embedded engine until it has authenticated by SASL PLAIN, then
 * leaves the pipeline. Before that only the handshake is answered, which drivers need to monitor a
 * server.
 *
 * <p>No byte of an unauthenticated client reaches the engine's decoder, which buffers messages of
 * 48 MB and allocates whatever a length field claims.
 *
 * <p>A Unix socket would not do instead: its path is limited to 108 bytes, and the asynchronous
 * driver cannot use one. SCRAM would add key stretching to every start, although only root can read
 * loopback traffic.
 */
final class EngineLogin extends ByteToMessageDecoder {
  /** MongoDB's error codes. */
  static final int UNAUTHORIZED = 13;

  static final int AUTHENTICATION_FAILED = 18;

  /** Handshakes and logins take less than a kilobyte. */
  static final int MESSAGE_BYTES_MAX = 8 << 10;

  private static final int HEADER_BYTES = 16;
  private static final int OP_QUERY = 2004;
  private static final int OP_MSG = 2013;
  private static final Set<String> HANDSHAKES = Set.of("hello", "isMaster", "ismaster");
  private static final Logger LOG = LoggerFactory.getLogger(EngineLogin.class);

  private final EngineSecret secret;
  private final Runnable authenticated;

  /**
   * What is read of a message.
   *
   * @param legacy whether it came as OP_QUERY
   * @param payload the SASL payload; empty without one
   */
  @SuppressWarnings("ArrayRecordComponent")
  private record Command(int requestId, boolean legacy, String name, byte[] payload) {}

  /**
   * @param authenticated runs when the connection has logged in
   */
  EngineLogin(EngineSecret secret, Runnable authenticated) {
    this.secret = secret;
    this.authenticated = authenticated;
  }

  @Override
  protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
    if (in.readableBytes() < Integer.BYTES) {
      return;
    }
    int length = in.getIntLE(in.readerIndex());
    // A client that does not read its responses must not make them pile up.
    if (length < HEADER_BYTES || length > MESSAGE_BYTES_MAX || !context.channel().isWritable()) {
      drop(context, in);
      return;
    }
    if (in.readableBytes() < length) {
      return;
    }
    byte[] message = new byte[length];
    in.readBytes(message);
    Command command;
    try {
      command = parse(ByteBuffer.wrap(message).order(ByteOrder.LITTLE_ENDIAN));
    } catch (RuntimeException malformed) {
      LOG.debug("store_login_malformed", malformed);
      drop(context, in);
      return;
    }
    if (HANDSHAKES.contains(command.name())) {
      out.add(handshake(context, command));
    } else if (!command.name().equals("saslStart")) {
      Document refusal = error(UNAUTHORIZED, "Unauthorized", "command requires authentication");
      context.writeAndFlush(response(context, command, refusal));
    } else if (secret.matches(command.payload())) {
      authenticated.run();
      context.writeAndFlush(response(context, command, loggedIn()));
      context.pipeline().remove(this);
    } else {
      in.skipBytes(in.readableBytes());
      Document refusal =
          error(AUTHENTICATION_FAILED, "AuthenticationFailed", "authentication failed");
      context
          .writeAndFlush(response(context, command, refusal))
          .addListener(ChannelFutureListener.CLOSE);
    }
  }

  private static void drop(ChannelHandlerContext context, ByteBuf in) {
    in.skipBytes(in.readableBytes());
    context.close();
  }

  private static Command parse(ByteBuffer message) {
    message.getInt(); // length
    int requestId = message.getInt();
    message.getInt(); // responseTo
    int opCode = message.getInt();
    message.getInt(); // flags
    if (opCode == OP_QUERY) {
      while (message.get() != 0) {
        // collection name
      }
      message.getLong(); // numberToSkip and numberToReturn
    } else if (opCode != OP_MSG || message.get() != MongoMessage.SECTION_KIND_BODY) {
      throw new IllegalArgumentException("not a command: opCode " + opCode);
    }
    String name = "";
    byte[] payload = new byte[0];
    try (var body = new BsonBinaryReader(message.slice())) {
      body.readStartDocument();
      while (body.readBsonType() != BsonType.END_OF_DOCUMENT) {
        String field = body.readName();
        name = name.isEmpty() ? field : name;
        if (field.equals("payload")
            && body.getCurrentBsonType() == BsonType.BINARY
            && body.peekBinarySize() <= message.remaining()) {
          payload = body.readBinaryData().getData();
        } else {
          body.skipValue();
        }
      }
    }
    return new Command(requestId, opCode == OP_QUERY, name, payload);
  }

  /** The handshake for the engine, with nothing of the client's but its name. */
  private static Object handshake(ChannelHandlerContext context, Command command) {
    var header = new MessageHeader(command.requestId(), 0);
    var document = new Document(command.name(), 1);
    return command.legacy()
        ? new MongoQuery(context.channel(), header, "admin.$cmd", 0, -1, document, null)
        : new MongoMessage(context.channel(), header, document.append("$db", "admin"));
  }

  private static Object response(ChannelHandlerContext context, Command command, Document body) {
    var header = new MessageHeader(0, command.requestId());
    return command.legacy()
        ? new MongoReply(header, List.of(body), 0)
        : new MongoMessage(context.channel(), header, body);
  }

  private static Document loggedIn() {
    return new Document("conversationId", 1)
        .append("done", true)
        .append("payload", new BinData(new byte[0]))
        .append("ok", 1);
  }

  private static Document error(int code, String codeName, String cause) {
    return new Document("ok", 0)
        .append("errmsg", cause + ": this engine serves only the Mesohub node that runs it")
        .append("code", code)
        .append("codeName", codeName);
  }
}
