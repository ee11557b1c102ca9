/** The embedded MongoDB engine on H2's MVStore. See {@link EngineBackend}. */
@NullMarked
package org.mesohub.store.engine;

import org.jspecify.annotations.NullMarked;
