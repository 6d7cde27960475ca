/** Serialises change plans and renders them for reviewers. The entry point is {@link PlanSerializer}. */
@NullMarked
package io.convoy.plan.form;

import org.jspecify.annotations.NullMarked;
