package io.convoy.api.program;

import io.convoy.api.http.CallerRights;
import io.convoy.wave.today.ActionItem;
import io.convoy.wave.today.ActionItemService;
import jakarta.enterprise.context.ApplicationScoped;

/** Lists the action items that the caller may see, for the API and the console. */
@ApplicationScoped
public class SeenAgenda {

    private final ActionItemService today;
    private final CallerRights rights;

    SeenAgenda(ActionItemService today, CallerRights rights) {
        this.today = today;
        this.rights = rights;
    }

    public AgendaBody present() {
        ActionItemService.ActionItemList agenda = today.listActionItems(rights::see);
        return new AgendaBody(
                agenda.clusterCounts(),
                agenda.items().stream()
                        .filter(this::isSeen)
                        .map(AgendaBody.Item::of)
                        .toList());
    }

    /**
     * Returns whether the caller may see an item. An item that does not belong to a run requires access to the whole
     * fleet.
     */
    private boolean isSeen(ActionItem matter) {
        return rights.seeAll()
                || (matter.run().isPresent() && matter.clusters().stream().allMatch(rights::see));
    }
}
