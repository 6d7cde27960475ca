/** The provisioners: an operator who acts by hand, or a program. Begin with {@code ProvisionerCatalog}. */
@NullMarked
package io.convoy.provision.adapters;

import org.jspecify.annotations.NullMarked;
