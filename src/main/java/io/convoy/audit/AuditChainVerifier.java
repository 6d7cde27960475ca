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
final class AuditChainVerifier {

    private final AuditChainHead storedHead;
    private final Map<Long, List<AuditCheckpoint>> checkpoints;
    private AuditChainHead verifiedHead = AuditChainHead.EMPTY;

    /**
     * Creates a verifier that starts before the first entry.
     *
     * @param storedHead the head at which the chain must end
     */
    AuditChainVerifier(AuditChainHead storedHead, Collection<AuditCheckpoint> checkpoints) {
        this.storedHead = storedHead;
        this.checkpoints =
                new HashMap<>(checkpoints.stream().collect(Collectors.groupingBy(AuditCheckpoint::sequence)));
    }

    long verifiedSequence() {
        return verifiedHead.sequence();
    }

    /** Advances by one entry, or returns why the entry is invalid. */
    Optional<String> verifyEntry(AuditEntry entry) {
        Optional<String> violation =
                verifiedHead.findBreak(entry).or(() -> findCheckpointMismatch(entry.sequence(), entry.hash()));
        if (violation.isEmpty()) {
            verifiedHead = verifiedHead.advanceTo(entry);
        }
        return violation;
    }

    private Optional<String> findCheckpointMismatch(long sequence, Digest hash) {
        return Optional.ofNullable(checkpoints.remove(sequence)).stream()
                .flatMap(List::stream)
                .filter(checkpoint -> !checkpoint.hash().equals(hash))
                .findFirst()
                .map(checkpoint -> "the entries up to " + sequence + " are not the ones that existed at "
                        + checkpoint.signedAt() + ", when a checkpoint was signed: they were rewritten later");
    }

    /** Returns the violation if the chain does not end at the stored head, or ends before one of the checkpoints. */
    Optional<String> verifyEnd() {
        if (verifiedHead.sequence() < storedHead.sequence()) {
            return Optional.of("the log ends with entry " + verifiedHead.sequence() + " and has had "
                    + storedHead.sequence() + ": entry " + (verifiedHead.sequence() + 1) + " is missing");
        }
        if (verifiedHead.sequence() > storedHead.sequence()) {
            return Optional.of("entry " + (storedHead.sequence() + 1) + " was added after the log's recorded end");
        }
        if (!verifiedHead.hash().equals(storedHead.hash())) {
            return Optional.of(
                    "entry " + storedHead.sequence() + " is not the entry that the log's recorded end names");
        }
        return findTruncation();
    }

    private Optional<String> findTruncation() {
        checkpoints.remove(0L);
        return checkpoints.values().stream()
                .flatMap(List::stream)
                .findFirst()
                .map(checkpoint -> "the log ends with entry "
                        + verifiedHead.sequence() + ", and had " + checkpoint.sequence() + " at "
                        + checkpoint.signedAt()
                        + ", when a checkpoint was signed: its end was cut off, or an older backup was restored");
    }

    AuditVerification toResult(Optional<String> violation) {
        return new AuditVerification(verifiedHead.sequence(), verifiedHead.hash(), violation);
    }
}
