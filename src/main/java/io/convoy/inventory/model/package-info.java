/** The immutable value types that describe a fleet's clusters. Any package may depend on them. */
@NullMarked
package io.convoy.inventory.model;

import org.jspecify.annotations.NullMarked;
