/** Atomic and durable replacement of files. */
package org.mesohub.disk;
