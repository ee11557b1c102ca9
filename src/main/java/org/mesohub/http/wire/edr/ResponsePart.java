package org.mesohub.http.wire.edr;

import java.util.Iterator;
import java.util.stream.Stream;
import org.mesohub.format.ByteBuilder;

/** A short part of a response, which is rendered only when the client is ready for it. */
public interface ResponsePart {
  void write(ByteBuilder out);

  static ResponsePart of(String text) {
    return out -> out.append(text);
  }

  /** A JSON object that ends with an array, whose items are rendered one at a time. */
  static Iterator<ResponsePart> array(String opening, Stream<?> items) {
    Iterator<?> rest = items.iterator();
    return new Iterator<>() {
      private String before = opening + "[";
      private boolean ended;

      @Override
      public boolean hasNext() {
        return !ended;
      }

      @Override
      public ResponsePart next() {
        String text = before + (rest.hasNext() ? rest.next() : "");
        before = ",\n";
        ended = !rest.hasNext();
        return of(ended ? text + "]}\n" : text);
      }
    };
  }
}
