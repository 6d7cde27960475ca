/** The commands for prices, sizing and costs. */
@NullMarked
package io.convoy.cli.cost;

import org.jspecify.annotations.NullMarked;
