/** The command for reports. */
@NullMarked
package io.convoy.cli.reports;

import org.jspecify.annotations.NullMarked;
