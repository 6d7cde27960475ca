/** Pictures for pages, as SVG of values: no clock, no framework. Its doors are {@link GanttChart} and {@link LatencyChart}. */
@NullMarked
package io.convoy.ui.chart;

import org.jspecify.annotations.NullMarked;
