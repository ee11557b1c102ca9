/**
 * Immutable columnar storage: the {@link Chunk} codec, manifests, sorting, merging and version
 * resolution ({@link Fold}). Pure. Key order everywhere is (UTC day, network, station, time);
 * versions of one key follow in commit order.
 */
@NullMarked
package org.mesohub.storage.segment;

import org.jspecify.annotations.NullMarked;
