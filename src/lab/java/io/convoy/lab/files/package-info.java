/**
 * The on-disk state that independent processes of a lab share: files, locks and node descriptions. The entry point is
 * {@link LabNodeDirectory}.
 */
@NullMarked
package io.convoy.lab.files;

import org.jspecify.annotations.NullMarked;
