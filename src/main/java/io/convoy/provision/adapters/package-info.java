/**
 * The provisioner implementations: a manual one for operators, and one that calls a program. The entry point is {@code
 * ProvisionerCatalog}.
 */
@NullMarked
package io.convoy.provision.adapters;

import org.jspecify.annotations.NullMarked;
