/** The REST resources for node status, schema permits and schema freezes. The container discovers them. */
@NullMarked
package io.convoy.api.status;

import org.jspecify.annotations.NullMarked;
