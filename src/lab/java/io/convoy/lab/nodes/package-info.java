/**
 * Starts, finds and stops the nodes of a lab, which is a set of real servers that run locally for tests and the demo.
 * The entry points are {@link Lab} and {@link LabCluster}.
 */
@NullMarked
package io.convoy.lab.nodes;

import org.jspecify.annotations.NullMarked;
