/** Ships the audit record and the run logs to stores outside Convoy. See {@code docs/guides/audit-verification.md}. */
@NullMarked
package io.convoy.reporting.export;

import org.jspecify.annotations.NullMarked;
