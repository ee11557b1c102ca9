/** The reads behind the query engine: rows, latest rows and stored versions. */
@NullMarked
package org.mesohub.storage.scan.engine;

import org.jspecify.annotations.NullMarked;
