package io.convoy.chart;

import io.convoy.program.times.Span;
import java.time.Instant;
import java.util.Optional;

/**
 * What a track of the console's Gantt chart shows of one cluster or wave.
 *
 * @param tone the name of the colour in the console's style sheet
 * @param span from the start to the expected end; empty if there is no start
 * @param latestEnd the P90 of the end
 * @param reference the span to compare with, such as that of the baseline
 */
public record GanttBar(String tone, Optional<Span> span, Optional<Instant> latestEnd, Optional<Span> reference) {}
