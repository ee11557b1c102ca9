package org.mesohub.http.wire.edr;

import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;
import org.mesohub.format.ByteBuilder;
import org.mesohub.format.JsonText;
import org.mesohub.format.JsonText.Members;

/** A short part of a response, which is rendered only when the client is ready for it. */
public interface ResponsePart {
  void write(ByteBuilder out);

  static ResponsePart of(String text) {
    return out -> out.append(text);
  }

  /** A JSON object with one gap for an array, whose items are rendered one at a time. */
  static Iterator<ResponsePart> array(Members object, Stream<String> items) {
    List<String> around = JsonText.template(object);
    Iterator<String> rest = items.iterator();
    return new Iterator<>() {
      private String before = around.getFirst() + "[";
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
        return of(ended ? text + "]" + around.getLast() + "\n" : text);
      }
    };
  }
}
