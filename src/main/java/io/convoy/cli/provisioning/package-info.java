/**
 * Commands that write the specifications of new nodes (orders) as files, and test the external programs that provision
 * nodes from them. Start with {@code OrdersCommand}.
 */
@NullMarked
package io.convoy.cli.provisioning;

import org.jspecify.annotations.NullMarked;
