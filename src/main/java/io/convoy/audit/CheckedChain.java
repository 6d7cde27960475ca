package io.convoy.audit;

import io.convoy.base.Digest;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Verifies the audit log's hash chain entry by entry, and compares it with the stored head and with signed checkpoints.
 */
final class CheckedChain {

    private final AuditChain head;
    private final Map<Long, List<AuditCheckpoint>> checkpoints;
    private AuditChain chain = AuditChain.START;

    /**
     * Creates a verifier that starts before the first entry.
     *
     * @param storedHead the head at which the chain must end
     */
    CheckedChain(AuditChain head, Collection<AuditCheckpoint> checkpoints) {
        this.head = head;
        this.checkpoints =
                new HashMap<>(checkpoints.stream().collect(Collectors.groupingBy(AuditCheckpoint::sequence)));
    }

    long sequence() {
        return chain.sequence();
    }

    /** Advances by one entry, or returns why the entry is invalid. */
    Optional<String> follow(AuditEntry entry) {
        Optional<String> broken = chain.breakAt(entry).or(() -> rewritten(entry.sequence(), entry.hash()));
        if (broken.isEmpty()) {
            chain = chain.after(entry);
        }
        return broken;
    }

    private Optional<String> rewritten(long sequence, Digest hash) {
        return Optional.ofNullable(checkpoints.remove(sequence)).stream()
                .flatMap(List::stream)
                .filter(checkpoint -> !checkpoint.hash().equals(hash))
                .findFirst()
                .map(checkpoint -> "the entries up to " + sequence + " are not the ones that existed at "
                        + checkpoint.at() + ", when a checkpoint was signed: they were rewritten later");
    }

    /** Returns the violation if the chain does not end at the stored head, or ends before one of the checkpoints. */
    Optional<String> wrongEnd() {
        if (chain.sequence() < head.sequence()) {
            return Optional.of("the log ends with entry " + chain.sequence() + " and has had " + head.sequence()
                    + ": entry " + (chain.sequence() + 1) + " is missing");
        }
        if (chain.sequence() > head.sequence()) {
            return Optional.of("entry " + (head.sequence() + 1) + " was added after the log's recorded end");
        }
        if (!chain.hash().equals(head.hash())) {
            return Optional.of("entry " + head.sequence() + " is not the entry that the log's recorded end names");
        }
        return cutOff();
    }

    private Optional<String> cutOff() {
        checkpoints.remove(0L);
        return checkpoints.values().stream()
                .flatMap(List::stream)
                .findFirst()
                .map(checkpoint -> "the log ends with entry "
                        + chain.sequence() + ", and had " + checkpoint.sequence() + " at " + checkpoint.at()
                        + ", when a checkpoint was signed: its end was cut off, or an older backup was restored");
    }

    AuditProof proof(Optional<String> broken) {
        return new AuditProof(chain.sequence(), chain.hash(), broken);
    }
}
