/** Enforces schema freezes on a cluster's nodes during its migration. Start with {@link SchemaFreezes}. */
@NullMarked
package io.convoy.hooks.freeze;

import org.jspecify.annotations.NullMarked;
