/** Lists the orders that a plan gives to its provisioner. Begin with {@code PlanOrders}. */
@NullMarked
package io.convoy.provision.orders;

import org.jspecify.annotations.NullMarked;
