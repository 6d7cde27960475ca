/**
 * The program's timeline: past, current and forecast migrations, and what-if analyses. Start with {@link
 * TimelineService} and {@link WhatIfService}.
 */
@NullMarked
package io.convoy.wave.timeline;

import org.jspecify.annotations.NullMarked;
