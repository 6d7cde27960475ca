/**
 * Runs repairs and the pulls of a pass, and checks a copy's sizes and a sample of its rows.
 */
@NullMarked
package io.convoy.engine.cassandra.verify;

import org.jspecify.annotations.NullMarked;
