/** The listener for weather consoles. */
@NullMarked
package org.mesohub.senders;

import org.jspecify.annotations.NullMarked;
