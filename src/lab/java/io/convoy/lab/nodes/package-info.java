/** Starts, finds and stops the nodes of a lab. The entry points are {@link Lab} and {@link LabCluster}. */
@NullMarked
package io.convoy.lab.nodes;

import org.jspecify.annotations.NullMarked;
