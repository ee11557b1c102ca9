/** Subscriptions to MQTT brokers. */
@NullMarked
package org.mesohub.mqtt;

import org.jspecify.annotations.NullMarked;
