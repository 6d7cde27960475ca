package io.convoy.chart;

import io.convoy.program.times.Span;
import java.time.ZoneId;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * Which part of a program is drawn.
 *
 * @param zone of the reader
 * @param open waves of which every cluster has a row of its own, by their names
 * @param address of a cluster's page, by its name
 */
public record GanttView(Span span, ZoneId zone, Predicate<String> open, UnaryOperator<String> address) {}
