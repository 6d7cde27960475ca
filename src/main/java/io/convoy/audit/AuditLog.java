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
 * The append-only record of every decision and act, each entry chained to the one before.
 *
 * <p>An entry is written in the transaction of what it tells of: both are there, or neither. It gets its time and its place when
 * that transaction commits.
 */
@ApplicationScoped
public class AuditLog {

    /** The most entries that one list answers. */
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
     * Appends an entry within the caller's transaction; without one it fails.
     *
     * @param act a dotted word: {@code inventory.imported}
     * @param subject what it was done to: {@code cluster:orders}
     * @param details plain texts, numbers, lists and maps; never a secret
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
     * Entries in their order.
     *
     * @param after the sequence of the last entry already seen, 0 from the start
     * @param limit at most this many, and never more than {@value #MOST_LISTED}
     * @param subject only those about it
     */
    @Transactional
    public List<AuditEntry> list(long after, int limit, Optional<String> subject) {
        int most = Math.max(1, Math.min(limit, MOST_LISTED));
        return subject.map(given -> table.listAbout(given, after, most)).orElseGet(() -> table.list(after, most));
    }

    /**
     * Finds entries, the newest first.
     *
     * @param before the sequence of the last entry already seen, {@link Long#MAX_VALUE} from the end
     */
    @Transactional
    public List<AuditEntry> search(AuditQuery query, long before, int limit) {
        return table.search(query, before, Math.max(1, Math.min(limit, MOST_LISTED)));
    }

    /** Each time that this was done to the subject, the first one first; without details, which may be as long as a document. */
    @Transactional
    public List<AuditMark> marks(String subject, String act) {
        return table.marks(subject, act);
    }

    /** The number of the last entry, 0 before the first. */
    @Transactional
    public long lastSequence() {
        return table.head().sequence();
    }

    @Transactional
    AuditChain head() {
        return table.head();
    }

    /** Walks the chain from its first entry and compares its end with the recorded head; holds one page at a time. */
    public AuditProof verify() {
        return verify(List.of());
    }

    /** As {@link #verify()}, and finds out whether the log is still the one of these checkpoints. */
    @Transactional(TxType.REQUIRES_NEW)
    public AuditProof verify(List<AuditCheckpoint> checkpoints) {
        // Entries come meanwhile: the chain and its end have to be of the same instant.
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
