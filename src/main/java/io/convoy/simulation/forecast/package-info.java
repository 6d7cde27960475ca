/**
 * Derives forecasts from simulations: when a program ends, what delays it, and which order is faster. Start with {@link
 * MonteCarloForecast} and {@link ExpectedSchedule}.
 */
@NullMarked
package io.convoy.simulation.forecast;

import org.jspecify.annotations.NullMarked;
