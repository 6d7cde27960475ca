package io.convoy.common.base;

/** Stands in for the guards in tests that call a handler or a connection directly. */
public final class TestProofs {

    public static final DeletionProof EVERYTHING = new DeletionProof(subject -> true);

    private TestProofs() {}
}
