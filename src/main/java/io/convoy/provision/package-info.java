/** Creates and deletes nodes through the {@code Provisioner} interface and its implementations. */
@NullMarked
package io.convoy.provision;

import org.jspecify.annotations.NullMarked;
