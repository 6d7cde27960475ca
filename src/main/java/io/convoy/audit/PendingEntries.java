package io.convoy.audit;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Synchronization;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * Buffers the audit entries of open transactions and writes them immediately before the commit. The lock on the chain's
 * head is therefore the last lock that a transaction takes, so the audit log cannot cause a deadlock.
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

    /** Adds an entry that is written only if the caller's transaction commits. */
    void add(PendingEntry entry) {
        AtTheEnd present = (AtTheEnd) transactions.getResource(PendingEntries.class);
        if (present == null) {
            present = new AtTheEnd(new ArrayList<>());
            transactions.putResource(PendingEntries.class, present);
            // An interposed synchronization runs after Hibernate's, which flushes the rest of the transaction.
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
            // No cleanup is needed: the entries were committed or rolled back with the changes that they describe.
        }
    }
}
