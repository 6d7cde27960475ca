/**
 * Finds the jars and the Java runtime for a lab server. The entry points are {@link ServerSoftware} and {@link
 * ServerArtifact}.
 */
@NullMarked
package io.convoy.lab.software;

import org.jspecify.annotations.NullMarked;
