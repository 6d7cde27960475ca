/**
 * Finds out what a cluster's ACLs hide from Convoy's login or deny to it. The entry point is {@link TopicVisibility}.
 */
@NullMarked
package io.convoy.kafka.acls;

import org.jspecify.annotations.NullMarked;
