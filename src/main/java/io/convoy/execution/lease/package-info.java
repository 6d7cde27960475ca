/** Maintains the settings that Convoy changes temporarily, and restores those that their run has abandoned. See {@link LeaseKind}. */
@NullMarked
package io.convoy.execution.lease;

import org.jspecify.annotations.NullMarked;
