/**
 * Repeats safety proofs before data is deleted, and lets operators waive named objections. Start with {@link
 * DeletionGuard}.
 */
@NullMarked
package io.convoy.execution.guard;

import org.jspecify.annotations.NullMarked;
