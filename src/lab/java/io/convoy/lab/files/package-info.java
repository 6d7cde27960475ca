/**
 * What processes that know nothing of each other share on disk: files, locks, descriptions of nodes. Its door is
 * {@link NodeDirectory}.
 */
@NullMarked
package io.convoy.lab.files;

import org.jspecify.annotations.NullMarked;
