/**
 * Tests that follow the manual command by command against the packaged product. They use nothing of Convoy's lab: the scripts in
 * {@code src/test/manual} start their clusters and clients.
 */
@NullMarked
package io.convoy.manual;

import org.jspecify.annotations.NullMarked;
