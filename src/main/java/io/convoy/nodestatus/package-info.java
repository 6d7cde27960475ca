/**
 * Monitors the current state of each node, tracks how fresh that state is, and decides whether schema changes are
 * allowed.
 */
@NullMarked
package io.convoy.nodestatus;

import org.jspecify.annotations.NullMarked;
