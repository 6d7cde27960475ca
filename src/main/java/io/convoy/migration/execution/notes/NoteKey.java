package io.convoy.migration.execution.notes;

import java.time.Instant;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The key of a run's note, with the type of the record that is stored under it.
 *
 * <p>Declare each key as a constant, and derive the keys for single steps, keyspaces or nodes with {@link #child}. The
 * compatibility tests pin the text and the JSON of every constant, because a run must find its notes after an upgrade.
 *
 * @param proofFilter present if the note holds proofs, which the store hides after a restore of Convoy's database
 */
public record NoteKey<N extends Record>(String text, Class<N> type, Optional<ProofFilter<N>> proofFilter) {

    /** Returns what is left of a note without its proofs from before a time. */
    @FunctionalInterface
    public interface ProofFilter<N> {
        Optional<N> removeProofsBefore(N note, Instant time);
    }

    public NoteKey(String text, Class<N> type) {
        this(text, type, Optional.empty());
    }

    /** Declares that the note lets a check pass without reading the cluster again. */
    public NoteKey<N> holdingProof(Function<N, Instant> provenAt) {
        return holdingProofs(
                (note, time) -> provenAt.apply(note).isBefore(time) ? Optional.empty() : Optional.of(note));
    }

    /** Like {@link #holdingProof}, for a log that also holds facts that stay true. */
    public NoteKey<N> holdingProofs(ProofFilter<N> filter) {
        return new NoteKey<>(text, type, Optional.of(filter));
    }

    /** Returns the key that has the parts appended, each after a slash. */
    public NoteKey<N> child(Object... parts) {
        return new NoteKey<>(
                Arrays.stream(parts).map(String::valueOf).collect(Collectors.joining("/", childPrefix(), "")),
                type,
                proofFilter);
    }

    /** Returns the text with which the keys of all children start. */
    public String childPrefix() {
        return text + "/";
    }
}
