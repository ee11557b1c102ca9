/** How rows are kept and scanned: chunks, the catalogue, the scan engine and the chunk store. */
@NullMarked
package org.mesohub.storage;

import org.jspecify.annotations.NullMarked;
