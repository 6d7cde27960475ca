/** Lists the checks that protect each step of a Cassandra move. */
@NullMarked
package io.convoy.engine.cassandra.checks;

import org.jspecify.annotations.NullMarked;
