package io.convoy.migration.aftercare;

import java.time.Instant;
import java.time.LocalDate;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What an {@link AftercareCheck} can use during one poll of an item. */
public interface ItemContext {

    String itemId();

    MovedCluster cluster();

    Instant now();

    /** Returns the item's due date in UTC, which an operator can change. */
    LocalDate due();

    /** Returns whether the cluster has an item with this id that is neither done nor waived. */
    boolean isUnsettled(String itemId);

    /**
     * Returns why the check must not put load on the cluster now: a hold, a closed window, a change freeze or another
     * run. A check that only reads can ignore it.
     */
    Optional<String> findWithholdReason();

    /** Returns what an earlier poll saved. Reopening the item clears it; pausing or restarting the item does not. */
    <M> Optional<M> loadMemory(Class<M> type);

    /**
     * Stores state for later polls as JSON, and commits it at once. Null clears the stored state.
     *
     * @throws PollSupersededException if another instance has taken the item over
     */
    void saveMemory(@Nullable Object memory);

    /**
     * Commits an intermediate result without ending the poll, so that operators see the progress of a long poll.
     *
     * @throws PollSupersededException if an operator has changed the item, or another instance has taken it over
     */
    void reportProgress(CheckResult.Running progress);
}
