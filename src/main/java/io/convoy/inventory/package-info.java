/**
 * The inventory, which describes a fleet's clusters, nodes and targets, and the code that reads, compares and stores
 * it.
 */
@NullMarked
package io.convoy.inventory;

import org.jspecify.annotations.NullMarked;
