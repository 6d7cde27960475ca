package io.convoy.cassandra.link;

import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.function.Function;

/**
 * The results of querying several nodes in parallel.
 *
 * @param results the result of each node that responded, by address
 * @param failures the error message of each other node, by address
 */
public record NodeAnswers<T>(Map<String, T> given, Map<String, String> silent) {

    public NodeAnswers {
        given = Collections.unmodifiableMap(new LinkedHashMap<>(given));
        silent = Collections.unmodifiableMap(new LinkedHashMap<>(silent));
    }

    /** Runs the query on all nodes in parallel, and returns when each has responded, failed or timed out. */
    public static <T> NodeAnswers<T> ask(Collection<String> addresses, Function<String, T> question, Executor threads) {
        Map<String, CompletableFuture<T>> asked = new LinkedHashMap<>();
        addresses.forEach(
                address -> asked.put(address, CompletableFuture.supplyAsync(() -> question.apply(address), threads)));
        Map<String, T> given = new LinkedHashMap<>();
        Map<String, String> silent = new LinkedHashMap<>();
        asked.forEach((address, answer) -> {
            try {
                given.put(address, answer.join());
            } catch (CompletionException e) {
                silent.put(address, objection(e));
            }
        });
        return new NodeAnswers<>(given, silent);
    }

    private static String objection(CompletionException thrown) {
        Throwable cause = thrown.getCause();
        if (cause instanceof UnreachableException || cause instanceof NodeRefusedException) {
            return String.valueOf(cause.getMessage());
        }
        throw thrown;
    }
}
