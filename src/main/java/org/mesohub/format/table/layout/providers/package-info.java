/** Tables with the fixed layout of one provider, such as NOAA, IEM or Campbell. */
@NullMarked
package org.mesohub.format.table.layout.providers;

import org.jspecify.annotations.NullMarked;
