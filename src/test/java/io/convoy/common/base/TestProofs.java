package io.convoy.common.base;

/** Stands in for the guards in tests that call a handler or a connection directly. */
public final class TestProofs {

    public static final DeletionProof EVERYTHING = new DeletionProof(subject -> true);

    private TestProofs() {}

    public static boolean covers(DeletionProof proof, Deletable subject) {
        try {
            proof.require(subject);
            return true;
        } catch (IllegalStateException e) {
            return false;
        }
    }
}
