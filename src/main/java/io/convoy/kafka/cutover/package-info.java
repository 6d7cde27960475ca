/**
 * Tracks the clients of a shared cluster from the cutover until the old brokers stop. The central type is {@link
 * ClientWatch}.
 */
@NullMarked
package io.convoy.kafka.cutover;

import org.jspecify.annotations.NullMarked;
