/** The console's pages for one cluster: its nodes, migration status, plans and runs. */
@NullMarked
package io.convoy.ui.clusters;

import org.jspecify.annotations.NullMarked;
