package io.convoy.lab.witness;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Counts errors and keeps the first few different messages. */
public final class ErrorTally {

    private static final int MAX_MESSAGES = 5;
    private static final int MAX_MESSAGE_LENGTH = 300;

    private long count;
    private final Set<String> messages = new LinkedHashSet<>();

    public synchronized void add(Throwable error) {
        count++;
        if (messages.size() < MAX_MESSAGES) {
            messages.add(truncate(error.getClass().getSimpleName() + ": " + error.getMessage()));
        }
    }

    private static String truncate(String message) {
        return message.length() <= MAX_MESSAGE_LENGTH ? message : message.substring(0, MAX_MESSAGE_LENGTH) + "…";
    }

    public synchronized long count() {
        return count;
    }

    public synchronized List<String> messages() {
        return new ArrayList<>(messages);
    }
}
