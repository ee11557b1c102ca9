package org.mesohub.grpc.service;

import java.util.List;
import org.mesohub.api.NoticeCodec;
import org.mesohub.api.PeerOutcome;
import org.mesohub.grpc.wire.ResponseCodec;
import org.mesohub.proto.v1.QueryEnd;
import org.mesohub.query.context.Notices;
import org.mesohub.storage.scan.AnswerSources;

/** Makes the last message of a read. */
final class Ends {
  private Ends() {}

  static QueryEnd of(AnswerSources sources, List<PeerOutcome> peers, Notices notices) {
    return ResponseCodec.end(sources, peers).getEnd().toBuilder()
        .addAllTypedNotices(NoticeCodec.write(notices.own()))
        .build();
  }
}
