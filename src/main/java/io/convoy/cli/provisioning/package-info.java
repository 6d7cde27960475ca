/** Commands that write orders as files, and that test provisioning programs. Begin with {@code OrdersCommand}. */
@NullMarked
package io.convoy.cli.provisioning;

import org.jspecify.annotations.NullMarked;
