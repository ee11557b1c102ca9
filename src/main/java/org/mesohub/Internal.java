package org.mesohub;

import java.lang.annotation.Documented;

/**
 * Marks a public type or member that is not API and may change in any release. Only its own module
 * may use it, unless it is {@link #shared}.
 */
@Documented
public @interface Internal {
  /** Whether the other modules of Mesohub may use it. */
  boolean shared() default false;
}
