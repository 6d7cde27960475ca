/** The commands {@link BackupCommand} and {@link RestoreCommand}, and the format of a backup. */
@NullMarked
package io.convoy.cli.backup;

import org.jspecify.annotations.NullMarked;
