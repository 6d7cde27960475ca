/** Starts, finds and ends the nodes of a lab. Its doors are {@link Lab} and {@link LabCluster}. */
@NullMarked
package io.convoy.lab.nodes;

import org.jspecify.annotations.NullMarked;
