package io.convoy.api.program;

import io.convoy.api.http.CallerPermissions;
import io.convoy.wave.today.ActionItem;
import io.convoy.wave.today.ActionItemService;
import jakarta.enterprise.context.ApplicationScoped;

/**
 * Lists the action items that the caller may see, for the API and the console. An action item is a task that waits for
 * an operator, such as approving a plan or repairing a failed run (one execution of a cluster's migration plan).
 */
@ApplicationScoped
public class VisibleActionItems {

    private final ActionItemService actionItemService;
    private final CallerPermissions permissions;

    VisibleActionItems(ActionItemService actionItemService, CallerPermissions permissions) {
        this.actionItemService = actionItemService;
        this.permissions = permissions;
    }

    /** Returns the visible action items, with the number of visible clusters in each migration state. */
    public AgendaBody loadAgenda() {
        ActionItemService.ActionItemList itemList = actionItemService.listActionItems(permissions::canSeeCluster);
        return new AgendaBody(
                itemList.clusterCounts(),
                itemList.items().stream()
                        .filter(this::isVisible)
                        .map(AgendaBody.Item::of)
                        .toList());
    }

    /**
     * Returns whether the caller may see a task that waits for an operator. A task that does not belong to a run is
     * visible only with access to the whole fleet.
     */
    private boolean isVisible(ActionItem actionItem) {
        return permissions.canSeeAllClusters()
                || (actionItem.run().isPresent()
                        && actionItem.clusters().stream().allMatch(permissions::canSeeCluster));
    }
}
