/** Lists the orders that a plan gives to its provisioner. The entry point is {@code PlanOrders}. */
@NullMarked
package io.convoy.provision.orders;

import org.jspecify.annotations.NullMarked;
