/** The console's pages for the program: its Gantt chart, waves, holds and editor. */
@NullMarked
package io.convoy.ui.program;

import org.jspecify.annotations.NullMarked;
