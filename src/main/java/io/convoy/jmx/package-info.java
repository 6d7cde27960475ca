/**
 * Reads the JMX servers of other machines without trusting their responses. The entry point is {@link
 * io.convoy.jmx.UntrustedJmx}.
 */
@NullMarked
package io.convoy.jmx;

import org.jspecify.annotations.NullMarked;
