/** What queries must return, computed row by row and without any class of the product. */
package org.mesohub.storage.scan.oracle;
