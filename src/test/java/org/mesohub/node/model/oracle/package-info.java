/** What the manual promises, computed row by row and without any class of the product. */
package org.mesohub.node.model.oracle;
