/**
 * A seeded model test of the whole product. To cover a new feature, add an entry to {@code
 * Operations.ALL} or {@code Questions.ALL}, and its meaning to the package {@code oracle}.
 */
package org.mesohub.node.model;
