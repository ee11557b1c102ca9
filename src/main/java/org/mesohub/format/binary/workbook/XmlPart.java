package org.mesohub.format.binary.workbook;

import com.fasterxml.aalto.stax.InputFactoryImpl;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.HashSet;
import java.util.Set;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.FormatException;

/** A cursor over the elements of one XML part, in bounded memory. Entities are not expanded. */
final class XmlPart implements AutoCloseable {
  /** The depth of the root element. */
  static final int ROOT = 1;

  /** Longest tag or text, bytes. */
  static final int TOKEN_BYTES_MAX = 4 << 20;

  /** The parser compares the namespace declarations of a tag pairwise. */
  private static final int DECLARATIONS_MAX = 1 << 10;

  /** The bytes of {@code xmlns:}. */
  private static final long XMLNS = 0x786D6C6E733AL;

  private static final long XMLNS_MASK = 0xFFFFFFFFFFFFL;

  /** Length of all distinct names, which the parser keeps. */
  private static final int NAME_CHARS_MAX = 1 << 16;

  private static final int BLOCK_BYTES = 16 << 10;
  private static final int DEPTH_MAX = 100;
  private static final String STRICT_NAMESPACE = "http://purl.oclc.org/ooxml/";

  private final String path;
  private final BoundedTokens in;
  private final Set<String> names = new HashSet<>();
  private @Nullable XMLStreamReader reader;
  private long nameChars;
  private int depth;

  XmlPart(String path, InputStream in) {
    this.path = path;
    this.in = new BoundedTokens(in);
  }

  /** The depth of the current element. */
  int depth() {
    return depth;
  }

  /** Advances to the next descendant of the open element at a depth; false at its end. */
  boolean nextIn(int ancestor) throws IOException {
    while (true) {
      in.tokenBytes = 0;
      in.declarations = 0;
      int event = next();
      if (event == XMLStreamConstants.START_ELEMENT && depth > ancestor) {
        return true;
      }
      if (event == XMLStreamConstants.END_ELEMENT && depth < ancestor) {
        return false;
      }
    }
  }

  String name() throws IOException {
    return reader().getLocalName();
  }

  /** An attribute of the current element, in any namespace; empty if it is absent. */
  String attribute(String name) throws IOException {
    XMLStreamReader xml = reader();
    for (int i = 0; i < xml.getAttributeCount(); i++) {
      if (xml.getAttributeLocalName(i).equals(name)) {
        return xml.getAttributeValue(i);
      }
    }
    return "";
  }

  boolean isSet(String attribute) throws IOException {
    String value = attribute(attribute);
    return value.equals("1") || value.equalsIgnoreCase("true");
  }

  /** Consumes the current element and returns its text. */
  String text() throws IOException {
    try {
      String text = reader().getElementText();
      depth--;
      return text;
    } catch (XMLStreamException e) {
      throw invalid(String.valueOf(e.getMessage()));
    }
  }

  /** Reads the remaining bytes, which verifies the part's checksum. */
  void verify() throws IOException {
    in.drain();
  }

  /** Reads unparsed bytes up to a word whose first letter does not recur; false at their end. */
  boolean skipTo(String word) throws IOException {
    return in.skipTo(word);
  }

  IOException invalid(String why) {
    return new IOException(path + ": " + why);
  }

  static FormatException unsupported(String what) {
    return new FormatException(
        "the workbook "
            + what
            + ", which is not supported; save it as an ordinary .xlsx or as CSV");
  }

  static FormatException tooLong() {
    return new FormatException(
        "the workbook has a row or text of more than %d bytes; remove it, or save the sheets as CSV"
            .formatted(TOKEN_BYTES_MAX));
  }

  @Override
  public void close() {
    Workbook.DECODING.call(() -> {
      in.close();
      return true;
    });
  }

  private XMLStreamReader reader() throws IOException {
    if (reader == null) {
      XMLInputFactory factory = new InputFactoryImpl();
      factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
      factory.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
      try {
        reader = factory.createXMLStreamReader(in);
      } catch (XMLStreamException e) {
        throw invalid(String.valueOf(e.getMessage()));
      }
    }
    return reader;
  }

  private int next() throws IOException {
    XMLStreamReader xml = reader();
    int event;
    try {
      event = xml.next();
    } catch (XMLStreamException e) {
      throw invalid(String.valueOf(e.getMessage()));
    }
    switch (event) {
      case XMLStreamConstants.START_ELEMENT -> enter(xml);
      case XMLStreamConstants.END_ELEMENT -> depth--;
      case XMLStreamConstants.PROCESSING_INSTRUCTION -> countName(null, xml.getPITarget());
      case XMLStreamConstants.END_DOCUMENT -> throw invalid("it has no elements");
      default -> {}
    }
    return event;
  }

  private void enter(XMLStreamReader xml) throws IOException {
    if (++depth > DEPTH_MAX) {
      throw invalid("its elements are nested too deeply");
    }
    if (depth == ROOT && String.valueOf(xml.getNamespaceURI()).startsWith(STRICT_NAMESPACE)) {
      throw unsupported("is in the Strict Open XML variant");
    }
    countName(xml.getPrefix(), xml.getLocalName());
    for (int i = 0; i < xml.getAttributeCount(); i++) {
      countName(xml.getAttributePrefix(i), xml.getAttributeLocalName(i));
    }
    for (int i = 0; i < xml.getNamespaceCount(); i++) {
      countName(xml.getNamespacePrefix(i), String.valueOf(xml.getNamespaceURI(i)));
    }
  }

  private void countName(@Nullable String prefix, String local) throws IOException {
    String name = prefix == null || prefix.isEmpty() ? local : prefix + ":" + local;
    if (names.add(name)) {
      nameChars += name.length();
      if (nameChars > NAME_CHARS_MAX) {
        throw invalid("it has too many distinct XML names");
      }
    }
  }

  /** Fails before the parser has buffered an overlong token. */
  private static final class BoundedTokens extends FilterInputStream {
    long tokenBytes;

    int declarations;

    /** The last bytes that were read, without the zeros of UTF-16. */
    private long recent;

    BoundedTokens(InputStream in) {
      super(in);
    }

    @Override
    public int read(byte[] into, int off, int len) throws IOException {
      int count = super.read(into, off, len);
      tokenBytes += count;
      if (tokenBytes > TOKEN_BYTES_MAX) {
        throw tooLong();
      }
      for (int i = off; i < off + count; i++) {
        recent = into[i] == 0 ? recent : (recent << Byte.SIZE | (into[i] & 0xFF)) & XMLNS_MASK;
        if (recent == XMLNS && into[i] != 0 && ++declarations > DECLARATIONS_MAX) {
          throw new IOException("a tag declares too many namespaces");
        }
      }
      return count;
    }

    boolean skipTo(String word) throws IOException {
      var block = new byte[BLOCK_BYTES];
      int matched = 0;
      for (int count = in.read(block); count >= 0; count = in.read(block)) {
        for (int i = 0; i < count; i++) {
          if (block[i] == word.charAt(matched)) {
            if (++matched == word.length()) {
              return true;
            }
          } else if (block[i] != 0) {
            matched = block[i] == word.charAt(0) ? 1 : 0;
          }
        }
      }
      return false;
    }

    void drain() throws IOException {
      in.transferTo(OutputStream.nullOutputStream());
    }
  }
}
