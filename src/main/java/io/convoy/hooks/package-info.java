/**
 * Coordination with customers' systems that can make a migration wait: gates, webhooks, and the schema freeze with its
 * permits.
 */
@NullMarked
package io.convoy.hooks;

import org.jspecify.annotations.NullMarked;
