/** Finds pages, clusters, waves, runs and what is to be done by a few letters. Its door is {@code /ui/find}. */
@NullMarked
package io.convoy.ui.palette;

import org.jspecify.annotations.NullMarked;
