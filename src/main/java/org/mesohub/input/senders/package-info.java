/** The listener for weather consoles. */
@NullMarked
package org.mesohub.input.senders;

import org.jspecify.annotations.NullMarked;
