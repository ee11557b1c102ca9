package org.mesohub.format.binary.container;

import org.mesohub.format.FormatReader;
import org.mesohub.format.ReaderOptions;
import org.mesohub.format.RowSink;

/** Creates the reader for the text that a binary table is converted to. */
public interface TextReaders {
  FormatReader open(ReaderOptions options, RowSink sink);
}
