/** How data comes in: puts, edits, objects, feeds, MQTT and consoles. */
@NullMarked
package org.mesohub.input;

import org.jspecify.annotations.NullMarked;
