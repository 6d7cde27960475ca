/** Describes migrations to the people whose applications use the clusters. */
@NullMarked
package io.convoy.customer;

import org.jspecify.annotations.NullMarked;
