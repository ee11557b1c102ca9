package org.mesohub.node.delivery;

import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.notice.Notice;
import org.mesohub.proto.v1.Delivery;

/** What a delivery sends, and when. Immutable; its reads block. */
interface Feed {
  /**
   * The content of one file.
   *
   * @param count its rows or reports; 0 if there is no file
   * @param after the position once the recipient has it
   * @param more whether further files of the same round may follow
   * @param content makes the file under a name without an extension, while its reader is open; null
   *     if it turns out to be empty
   */
  record Piece(
      int count, Position after, boolean more, Function<String, @Nullable Parcel> content) {
    static Piece none(Position after) {
      return new Piece(0, after, false, name -> null);
    }
  }

  /** The number of the interval in which a time lies. A round begins once in each. */
  long slot(long micros);

  /**
   * Where a new delivery begins.
   *
   * @param from the start of its range, if it has one
   */
  Position start(OptionalLong from);

  /**
   * Continues a round, or begins one with all that the recipient lacks.
   *
   * @param rowsMax of a file
   * @param daysMax of a file, each of which takes a read
   */
  Piece next(OutsideReader reader, Position position, int rowsMax, int daysMax);

  /**
   * A file of the latest rows or report, which the recipient may have already.
   *
   * @param warnings receives what may be a mistake in the delivery
   */
  @Nullable Parcel sample(OutsideReader reader, String name, Consumer<Notice> warnings);

  /** Names the selected stations that are not sent. */
  default void check(OutsideReader reader, Consumer<Notice> warnings) {}

  /** Fails as INVALID. */
  static Feed of(DeliveryParts parts, Delivery delivery) {
    return delivery.getReport() ? ReportFeed.of(parts, delivery) : RowFeed.of(parts, delivery);
  }
}
