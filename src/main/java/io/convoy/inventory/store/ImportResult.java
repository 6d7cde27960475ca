package io.convoy.inventory.store;

import io.convoy.common.base.ClusterName;
import io.convoy.inventory.document.FieldChange;
import io.convoy.inventory.importer.syntax.SourceReport;
import java.util.List;
import java.util.Map;

/**
 * The result of an import or of its dry run.
 *
 * @param fleet the name of the imported fleet
 * @param added the clusters that were not stored before
 * @param changed the stored clusters in which at least one field changed
 * @param removed the stored clusters that are no longer in the file, if removal was requested
 * @param missing the stored clusters that are no longer in the file but are kept, because removal was not requested
 * @param unchanged the number of clusters that stay as they are
 * @param facts a one-line summary of each added, removed and missing cluster
 * @param report how the files were interpreted
 * @param dryRun true if nothing was stored
 * @param newLogins one line for each login that Convoy will send to new hosts
 */
public record ImportResult(
        String fleet,
        List<ClusterName> added,
        List<ChangedCluster> changed,
        List<ClusterName> removed,
        List<ClusterName> missing,
        int unchanged,
        Map<ClusterName, String> facts,
        SourceReport report,
        boolean dryRun,
        List<String> newLogins) {

    public ImportResult {
        added = List.copyOf(added);
        changed = List.copyOf(changed);
        removed = List.copyOf(removed);
        missing = List.copyOf(missing);
        facts = Map.copyOf(facts);
        newLogins = List.copyOf(newLogins);
    }

    /** A changed cluster with the fields that differ. */
    public record ChangedCluster(ClusterName name, List<FieldChange> facts) {

        public ChangedCluster {
            facts = List.copyOf(facts);
        }
    }

    public boolean changesNothing() {
        return added.isEmpty() && changed.isEmpty() && removed.isEmpty();
    }

    ImportResult withNewLogins(List<String> logins) {
        return new ImportResult(fleet, added, changed, removed, missing, unchanged, facts, report, dryRun, logins);
    }
}
