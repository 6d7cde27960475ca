/** The page that shows customers their clusters, dates and tasks. */
@NullMarked
package io.convoy.ui.customer;

import org.jspecify.annotations.NullMarked;
