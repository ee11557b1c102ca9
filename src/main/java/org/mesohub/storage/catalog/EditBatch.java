package org.mesohub.storage.catalog;

import com.google.protobuf.ByteString;
import java.util.List;
import org.mesohub.observation.station.Edit;
import org.mesohub.observation.station.Stamp;
import org.mesohub.proto.internal.v1.StoredEdits;
import org.mesohub.storage.segment.ChunkId;

/**
 * Edits with one stamp, as the catalogue holds them.
 *
 * @param inline the edits that are in the catalogue itself
 * @param pages stored pages with the others. They hold only entries of histories, so reads of rows
 *     never wait for them.
 * @param size the number of all its edits
 */
public record EditBatch(Stamp stamp, List<Edit> inline, List<ChunkId> pages, int size) {
  public EditBatch {
    inline = inline.stream().map(edit -> edit.stamped(stamp, edit.index())).toList();
    pages = List.copyOf(pages);
  }

  public EditBatch stamped(Stamp other) {
    return new EditBatch(other, inline, pages, size);
  }

  /** What it adds to a snapshot. */
  long bytes() {
    return toProto().getSerializedSize();
  }

  public StoredEdits toProto() {
    var stored = StoredEdits.newBuilder().setStamp(EditCodec.write(stamp)).setSize(size);
    inline.forEach(edit -> stored.addInline(EditCodec.unstamped(edit)));
    pages.forEach(page -> stored.addPages(ByteString.copyFrom(page.hash())));
    return stored.build();
  }

  static EditBatch fromProto(StoredEdits stored) {
    Stamp stamp = EditCodec.read(stored.getStamp());
    return new EditBatch(
        stamp,
        stored.getInlineList().stream().map(edit -> EditCodec.read(edit, stamp)).toList(),
        stored.getPagesList().stream().map(hash -> ChunkId.ofHash(hash.toByteArray())).toList(),
        stored.getSize());
  }
}
