/** Moves real clusters on this machine, from the inventory to the proof. Its door is {@link Demo}. */
@NullMarked
package io.convoy.cli.demo;

import org.jspecify.annotations.NullMarked;
