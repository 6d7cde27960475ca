/** How each kind of server is configured and started, and when it is there. Its door is {@link ServerKind}. */
@NullMarked
package io.convoy.lab.servers;

import org.jspecify.annotations.NullMarked;
