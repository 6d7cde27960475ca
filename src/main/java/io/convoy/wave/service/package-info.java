/**
 * The services with which operators change, inspect and forecast the program. Start with {@link ForecastService} and
 * {@link ProgramService}.
 */
@NullMarked
package io.convoy.wave.service;

import org.jspecify.annotations.NullMarked;
