/** The demo, which migrates real clusters on this machine and verifies the result. The entry point is {@link Demo}. */
@NullMarked
package io.convoy.cli.demo;

import org.jspecify.annotations.NullMarked;
