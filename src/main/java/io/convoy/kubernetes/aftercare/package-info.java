/** Steps that show that backups, repairs and metrics work in the new place, and what is left in the old one. */
@NullMarked
package io.convoy.kubernetes.aftercare;

import org.jspecify.annotations.NullMarked;
