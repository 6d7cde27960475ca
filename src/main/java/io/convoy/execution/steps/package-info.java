/**
 * Handlers for steps that apply to any kind of cluster: gates, schema freezes and webhooks. No other package imports
 * them; CDI discovers the beans.
 */
@NullMarked
package io.convoy.execution.steps;

import org.jspecify.annotations.NullMarked;
