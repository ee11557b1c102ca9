/**
 * Reads or converts what only earlier releases stored. The tests of this package open the fixtures
 * of every release. {@code docs/development/stored-formats.md} lists the old forms that are read
 * elsewhere.
 */
@NullMarked
package org.mesohub.node.migration;

import org.jspecify.annotations.NullMarked;
