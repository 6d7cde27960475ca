package io.convoy.inventory.store;

import io.convoy.common.base.Actor;
import java.util.List;

/**
 * Who changes the inventory, and under which conditions.
 *
 * @param isAdministrator whether the actor may direct logins to any host
 */
public record WriteRequest(Actor actor, boolean isAdministrator, boolean dryRun, LoginCheck check) {

    /**
     * May refuse the added and changed entries. It sees them with the rules applied, and while the inventory is locked, so
     * that two harmless changes cannot combine into a forbidden one.
     */
    public interface LoginCheck {

        /** Returns one line for each login that the entries send to new hosts. */
        List<String> checkNewLogins(List<ResolvedCluster> written, List<RuleSource> rules);
    }

    public static WriteRequest unchecked(Actor actor, boolean dryRun) {
        return new WriteRequest(actor, true, dryRun, (written, rules) -> List.of());
    }
}
