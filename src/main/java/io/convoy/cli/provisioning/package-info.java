/** Commands that write orders as files and test provisioner programs. Start with {@code OrdersCommand}. */
@NullMarked
package io.convoy.cli.provisioning;

import org.jspecify.annotations.NullMarked;
