/** What readers share: the {@link BatchFiller}, rejects, missing codes and local times. */
@NullMarked
package org.mesohub.format.read;

import org.jspecify.annotations.NullMarked;
