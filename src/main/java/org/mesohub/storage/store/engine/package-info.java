/** The embedded MongoDB engine on H2's MVStore. See {@link EngineBackend}. */
@NullMarked
package org.mesohub.storage.store.engine;

import org.jspecify.annotations.NullMarked;
