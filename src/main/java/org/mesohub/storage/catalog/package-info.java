/**
 * The catalogue of days, runs, idempotency keys and deletions: a pure state machine over immutable
 * states. {@link Catalogue} is the transition function, {@link CatalogueState} the state.
 */
@NullMarked
package org.mesohub.storage.catalog;

import org.jspecify.annotations.NullMarked;
