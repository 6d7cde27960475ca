/** The REST resources for plans, approvals and review comments. Quarkus discovers them automatically. */
@NullMarked
package io.convoy.api.plans;

import org.jspecify.annotations.NullMarked;
