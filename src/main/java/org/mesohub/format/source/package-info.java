/** Readers of the formats of one producer or one code form. */
package org.mesohub.format.source;
