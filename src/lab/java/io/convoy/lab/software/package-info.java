/**
 * Finds the jars and the Java that a server runs on. Its doors are {@link ServerSoftware} and {@link ServerArtifact}.
 */
@NullMarked
package io.convoy.lab.software;

import org.jspecify.annotations.NullMarked;
