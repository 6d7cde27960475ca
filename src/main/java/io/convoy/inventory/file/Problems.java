package io.convoy.inventory.file;

import io.convoy.base.Problem;
import io.convoy.base.Refusal;
import io.convoy.inventory.model.Counted;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Collects all problems of an import, so that the author can fix them in one pass. It also holds the import's notes and
 * enforces its memory budget.
 */
public final class Problems {

    /** The maximum number of problems that are listed, which bounds the size of the response. */
    static final int MOST_LISTED = 1000;

    private static final Comparator<Problem> IN_ORDER_OF_THE_FILE =
            Comparator.comparingInt(Problem::line).thenComparingInt(Problem::column);

    /** The problems to report. This is a set, because an invalid default recurs in every cluster that inherits it. */
    private final Set<Problem> listed = new LinkedHashSet<>();

    private final Notes notes = new Notes();
    /**
     * The memory budget of one import: two fifths of the heap. A parsed file can take more than ten times its size on
     * disk.
     */
    private final long mostMemory = Runtime.getRuntime().maxMemory() / 5 * 2;

    private long memory;
    private String file = "";
    private String advice = "";
    private int count;

    public void add(Place place, String message) {
        count++;
        if (listed.size() < MOST_LISTED) {
            listed.add(place.problem(message));
        }
    }

    /** Returns the informational notes of the import. */
    public Notes notes() {
        return notes;
    }

    /**
     * Charges an estimated number of bytes to the import's memory budget, and rejects the import if the budget is
     * exceeded.
     */
    public void take(long bytes) {
        memory += bytes;
        if (memory > mostMemory) {
            throw Refusal.tooLarge("Reading this would take more than " + (mostMemory >> 20)
                    + " MiB of memory, all that this server has for one request; nothing was stored. Split it, or start"
                    + " Convoy with more memory (-Xmx)");
        }
    }

    /** Sets the file to which locations created from now on belong. */
    public void reading(String name) {
        file = name;
    }

    /** Returns a location in the current file that has no parent. */
    public Place root(int line, int column) {
        return new Place(line, column, null, file);
    }

    /** Sets advice that applies to all problems. It is appended to the summary that precedes their list. */
    public void advise(String text) {
        advice = text;
    }

    /**
     * Returns the number of problems added so far. A caller can compare the counts before and after binding a section
     * to see whether it is valid.
     */
    public int count() {
        return count;
    }

    /**
     * Returns the parser's result. If the parser throws {@link IllegalArgumentException}, records the message as a
     * problem at the location and returns empty.
     */
    public <T> Optional<T> attempt(Place place, Supplier<T> value) {
        try {
            return Optional.of(value.get());
        } catch (IllegalArgumentException e) {
            add(place, String.valueOf(e.getMessage()));
            return Optional.empty();
        }
    }

    public Refusal refusal(Place place, String message) {
        add(place, message);
        return refusal();
    }

    public Refusal refusal() {
        List<Problem> sorted = new ArrayList<>(listed);
        sorted.sort(IN_ORDER_OF_THE_FILE);
        String number = Counted.of(sorted.size(), "problem");
        String more = listed.size() == MOST_LISTED ? ", and perhaps more after them" : "";
        return Refusal.invalid("The inventory has " + number + more + "; nothing was stored" + advice, sorted);
    }

    public void throwIfAny() {
        if (count > 0) {
            throw refusal();
        }
    }
}
