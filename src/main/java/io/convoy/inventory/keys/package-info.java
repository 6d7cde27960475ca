/** Opens the key and certificate files that an inventory names. The entry point is {@link TlsContexts}. */
@NullMarked
package io.convoy.inventory.keys;

import org.jspecify.annotations.NullMarked;
