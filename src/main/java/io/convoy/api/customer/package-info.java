/** The REST resource for a customer's view of its clusters. */
@NullMarked
package io.convoy.api.customer;

import org.jspecify.annotations.NullMarked;
