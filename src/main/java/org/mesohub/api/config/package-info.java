/** A node's configuration: {@link ConfigFile} validates YAML into a {@link NodeConfig}. */
@NullMarked
package org.mesohub.api.config;

import org.jspecify.annotations.NullMarked;
