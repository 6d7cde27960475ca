package io.convoy.chart;

import io.convoy.program.times.Span;
import java.time.ZoneId;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * The options for drawing a Gantt chart.
 *
 * @param span the visible time range
 * @param zone the user's time zone
 * @param isExpanded tests by name whether a wave is expanded to one row per cluster
 * @param clusterUrl maps a cluster's name to the URL of its page
 */
public record GanttView(Span span, ZoneId zone, Predicate<String> isExpanded, UnaryOperator<String> clusterUrl) {}
