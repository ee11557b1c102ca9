/** Readers of binary containers and file types that any producer may use. */
package org.mesohub.format.binary;
