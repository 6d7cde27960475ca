package io.convoy.audit;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Synchronization;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * What transactions under way have to tell. It is written as the last thing before they commit: whoever has the chain's head waits
 * for nobody, so that no two transactions ever wait for each other because of the log.
 */
@ApplicationScoped
class PendingEntries {

    private final AuditStore table;
    private final TransactionSynchronizationRegistry transactions;
    private final Clock clock;

    PendingEntries(AuditStore table, TransactionSynchronizationRegistry transactions, Clock clock) {
        this.table = table;
        this.transactions = transactions;
        this.clock = clock;
    }

    /** Written when the caller's transaction commits, and not if it does not. */
    void add(PendingEntry entry) {
        AtTheEnd present = (AtTheEnd) transactions.getResource(PendingEntries.class);
        if (present == null) {
            present = new AtTheEnd(new ArrayList<>());
            transactions.putResource(PendingEntries.class, present);
            // Interposed ones come after Hibernate's, which writes what is left of the transaction.
            transactions.registerInterposedSynchronization(present);
        }
        present.entries.add(entry);
    }

    /** Writes the entries that the caller's transaction has added so far. */
    void flush() {
        AtTheEnd pending = (AtTheEnd) transactions.getResource(PendingEntries.class);
        if (pending != null) {
            pending.beforeCompletion();
        }
    }

    private void write(List<PendingEntry> entries) {
        AuditChain chain = table.lockHead();
        Instant now = clock.instant();
        for (PendingEntry pending : entries) {
            AuditEntry entry = chain.next(pending.at(now));
            table.append(entry);
            chain = chain.after(entry);
        }
    }

    private final class AtTheEnd implements Synchronization {

        private final List<PendingEntry> entries;

        AtTheEnd(List<PendingEntry> entries) {
            this.entries = entries;
        }

        @Override
        public void beforeCompletion() {
            if (!entries.isEmpty()) {
                write(entries);
                entries.clear();
            }
        }

        @Override
        public void afterCompletion(int status) {
            // Nothing is left to do: the entries are there, or nothing that they tell of is.
        }
    }
}
