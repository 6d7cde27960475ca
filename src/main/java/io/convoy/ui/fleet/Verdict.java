package io.convoy.ui.fleet;

import io.convoy.base.Digest;

/**
 * What a bulk action would do to a cluster, or why the cluster is excluded.
 *
 * @param possible whether the action applies to the cluster
 * @param words the description, which is identical for all clusters with the same result
 */
record Verdict(boolean possible, String words) {

    static Verdict will(String words) {
        return new Verdict(true, words);
    }

    static Verdict not(String words) {
        return new Verdict(false, words);
    }

    /** Returns a digest that changes whenever the verdict does. */
    String digest() {
        return Digest.of(possible + words).brief();
    }
}
