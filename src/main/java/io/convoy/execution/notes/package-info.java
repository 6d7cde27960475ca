/** What a run keeps across its steps: proofs, measurements and the decisions of operators. Begin with {@link RunNotes}. */
@NullMarked
package io.convoy.execution.notes;

import org.jspecify.annotations.NullMarked;
