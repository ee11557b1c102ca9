package org.mesohub.storage.store.engine;

import static org.assertj.core.api.Assertions.assertThat;

import de.bwaldvogel.mongo.bson.Document;
import de.bwaldvogel.mongo.wire.message.MessageHeader;
import de.bwaldvogel.mongo.wire.message.MongoMessage;
import io.netty.channel.embedded.EmbeddedChannel;
import java.nio.file.Path;
import java.util.AbstractList;
import java.util.Optional;
import org.h2.mvstore.MVStore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EngineHandlerTest {
  @TempDir Path folder;

  @Test
  void a_write_that_runs_out_of_memory_is_answered_and_ended() throws Exception {
    try (MVStore store = MVStore.open(folder.resolve("store.mv").toString());
        SyncBatcher commits = new SyncBatcher(store)) {
      var handler =
          new EngineHandler(
              new EngineBackend(store), commits, () -> Long.MAX_VALUE, Optional::empty);
      var channel = new EmbeddedChannel(handler);
      var command =
          new Document("delete", "chunks")
              .append("deletes", new ExhaustingList())
              .append("$db", "mesohub");

      channel.writeInbound(new MongoMessage(channel, new MessageHeader(1, 0), command));
      MongoMessage answer = channel.readOutbound();
      while (answer == null) {
        Thread.sleep(1);
        channel.runPendingTasks();
        answer = channel.readOutbound();
      }

      assertThat(answer.getDocument()).containsEntry("ok", 0);
      assertThat((String) answer.getDocument().get("errmsg")).contains("OutOfMemoryError");
      assertThat(commits.isDirty()).isFalse();
    }
  }

  private static final class ExhaustingList extends AbstractList<Document> {
    @Override
    public Document get(int index) {
      throw new OutOfMemoryError("as if");
    }

    @Override
    public int size() {
      return 1;
    }
  }
}
