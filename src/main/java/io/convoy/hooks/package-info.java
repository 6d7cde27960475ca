/**
 * Coordinates a migration with customers' systems that can make it wait: steps that wait for a confirmation, webhooks,
 * and the permits with which client jobs change a schema outside a schema freeze.
 */
@NullMarked
package io.convoy.hooks;

import org.jspecify.annotations.NullMarked;
