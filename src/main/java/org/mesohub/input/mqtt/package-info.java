/** Subscriptions to MQTT brokers. */
@NullMarked
package org.mesohub.input.mqtt;

import org.jspecify.annotations.NullMarked;
