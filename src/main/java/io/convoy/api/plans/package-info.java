/** The REST resources for plans, approvals and review comments. The container discovers them. */
@NullMarked
package io.convoy.api.plans;

import org.jspecify.annotations.NullMarked;
