/**
 * Commands for operators: status, members, leader, peers, certificates, compaction and scrub. See
 * {@link StatusCommand}.
 */
@NullMarked
package org.mesohub.cli.admin;

import org.jspecify.annotations.NullMarked;
