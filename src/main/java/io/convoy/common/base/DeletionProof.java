package io.convoy.common.base;

import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Shows that a check has just found that destroying something loses no data, or only data whose loss an operator has
 * accepted. Every call that can destroy data takes a proof, and calls {@link #require} before it sends anything.
 *
 * <p>A proof ends with the action for which it was issued, so it cannot be kept for a later poll. It has no time limit,
 * which a slow machine could exceed.
 */
public final class DeletionProof {

    /** Covers nothing. */
    public static final DeletionProof NONE = new DeletionProof(subject -> false);

    private final Predicate<Deletable> coverage;
    private volatile boolean isExpired;

    DeletionProof(Predicate<Deletable> coverage) {
        this.coverage = coverage;
    }

    /**
     * Runs the action with a proof of what the caller has just checked. Only the checks that {@code
     * DestructiveCallRules} lists may call this method.
     */
    public static <T> T issue(Predicate<Deletable> coverage, Function<DeletionProof, T> action) {
        DeletionProof proof = new DeletionProof(coverage);
        try {
            return action.apply(proof);
        } finally {
            proof.isExpired = true;
        }
    }

    /** Throws {@link IllegalStateException} unless this proof is still valid and covers the subject. */
    public void require(Deletable subject) {
        if (isExpired || !coverage.test(subject)) {
            throw new IllegalStateException(
                    "Convoy did not delete " + subject.describe()
                            + ", because no check in this poll has shown that to be safe. This is a fault in Convoy: report it");
        }
    }
}
