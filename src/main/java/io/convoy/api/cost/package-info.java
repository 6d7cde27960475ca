/** The REST resources for prices, sizing and costs. */
@NullMarked
package io.convoy.api.cost;

import org.jspecify.annotations.NullMarked;
