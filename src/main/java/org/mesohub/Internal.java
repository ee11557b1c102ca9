package org.mesohub;

import java.lang.annotation.Documented;

/**
 * Marks a type or member that is public for the sub-packages of its module. No other may use it.
 */
@Documented
public @interface Internal {}
