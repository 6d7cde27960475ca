/** Ships the audit record and the run logs to stores outside Convoy. See {@code docs/export.md}. */
@NullMarked
package io.convoy.export;

import org.jspecify.annotations.NullMarked;
