package io.convoy.audit;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.convoy.base.Actor;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The append-only, hash-chained log of all decisions and actions.
 *
 * <p>An entry is written in the same transaction as the change that it describes, so either both are stored or neither
 * is. It gets its timestamp and sequence number when that transaction commits.
 */
@ApplicationScoped
public class AuditLog {

    /** The maximum number of entries that one query returns. */
    public static final int MOST_LISTED = 1000;

    private static final JsonMapper JSON = JsonMapper.builder()
            .enable(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS)
            .build();

    private final AuditStore table;
    private final PendingEntries pending;

    AuditLog(AuditStore table, PendingEntries pending) {
        this.table = table;
        this.pending = pending;
    }

    /**
     * Appends an entry in the caller's transaction, and fails if there is no transaction.
     *
     * @param action a dotted name, such as {@code inventory.imported}
     * @param subject the object of the action, such as {@code cluster:orders}
     * @param details plain strings, numbers, lists and maps; never a secret
     */
    @Transactional(TxType.MANDATORY)
    public void record(Actor actor, String act, String subject, Map<String, ?> details) {
        pending.add(new PendingEntry(actor, act, subject, json(details)));
    }

    /** Appends the transaction's entries now. It is called just before the commit, by code whose locks follow the head of the log. */
    public void flush() {
        pending.flush();
    }

    /**
     * Lists entries, oldest first.
     *
     * @param afterSequence the sequence number of the last entry already read, or 0 to start at the beginning
     * @param limit the maximum number of entries, capped at {@value #MAX_PAGE_SIZE}
     * @param subject if present, only entries about this subject are listed
     */
    @Transactional
    public List<AuditEntry> list(long after, int limit, Optional<String> subject) {
        int most = Math.max(1, Math.min(limit, MOST_LISTED));
        return subject.map(given -> table.listAbout(given, after, most)).orElseGet(() -> table.list(after, most));
    }

    /**
     * Finds the entries that match a query, newest first.
     *
     * @param beforeSequence the sequence number of the last entry already read, or {@link Long#MAX_VALUE} to start at
     *     the end
     */
    @Transactional
    public List<AuditEntry> search(AuditQuery query, long before, int limit) {
        return table.search(query, before, Math.max(1, Math.min(limit, MOST_LISTED)));
    }

    /**
     * Lists every occurrence of an action on a subject, oldest first. The details are omitted, because they can be as
     * large as a document.
     */
    @Transactional
    public List<AuditMark> marks(String subject, String act) {
        return table.marks(subject, act);
    }

    /** Returns the sequence number of the last entry, or 0 if the log is empty. */
    @Transactional
    public long lastSequence() {
        return table.head().sequence();
    }

    @Transactional
    AuditChain head() {
        return table.head();
    }

    /**
     * Verifies the hash chain from its first entry and compares its end with the stored head. Only one page of entries
     * is in memory at a time.
     */
    public AuditProof verify() {
        return verify(List.of());
    }

    /** Verifies the hash chain like {@link #verifyChain()}, and also checks that it matches the given checkpoints. */
    @Transactional(TxType.REQUIRES_NEW)
    public AuditProof verify(List<AuditCheckpoint> checkpoints) {
        // Entries are appended concurrently, so the entries and the head must be read from one snapshot.
        table.standStill();
        CheckedChain chain = new CheckedChain(table.head(), checkpoints);
        List<AuditEntry> page = table.list(chain.sequence(), MOST_LISTED);
        while (!page.isEmpty()) {
            for (AuditEntry entry : page) {
                Optional<String> broken = chain.follow(entry);
                if (broken.isPresent()) {
                    return chain.proof(broken);
                }
            }
            page = table.list(chain.sequence(), MOST_LISTED);
        }
        return chain.proof(chain.wrongEnd());
    }

    private static String json(Map<String, ?> details) {
        try {
            return JSON.writeValueAsString(details);
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException(
                    "The details of an audit entry are plain texts, numbers, lists and maps", e);
        }
    }
}
