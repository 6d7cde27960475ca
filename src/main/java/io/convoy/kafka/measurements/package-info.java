/** Records offsets and in-sync replicas before and after a move, for the evidence. Begin with {@link MeasureOffsetsHandler}. */
@NullMarked
package io.convoy.kafka.measurements;

import org.jspecify.annotations.NullMarked;
