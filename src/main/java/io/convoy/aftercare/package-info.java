/**
 * Aftercare: the work that remains after a cluster has moved, such as a full repair. Start with {@link AftercareItem}
 * and {@link AftercareCheck}.
 */
@NullMarked
package io.convoy.aftercare;

import org.jspecify.annotations.NullMarked;
