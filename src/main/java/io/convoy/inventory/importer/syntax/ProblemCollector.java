package io.convoy.inventory.importer.syntax;

import io.convoy.common.base.Plurals;
import io.convoy.common.base.Problem;
import io.convoy.common.base.Refusal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Collects all errors in the files of an inventory import, so that their author can fix them in one pass. It also holds
 * the informational notes for the import report, and limits how much memory the import may use.
 */
public final class ProblemCollector {

    /** The maximum number of problems that are listed, which bounds the size of the response. */
    static final int MAX_LISTED = 1000;

    private static final Comparator<Problem> BY_POSITION =
            Comparator.comparingInt(Problem::line).thenComparingInt(Problem::column);

    /**
     * The problems to report. A set removes duplicates, because an invalid value in the file's {@code defaults} section
     * is reported once for every cluster that inherits it.
     */
    private final Set<Problem> listedProblems = new LinkedHashSet<>();

    private final ImportNotes notes = new ImportNotes();
    /**
     * The memory budget of one import: two fifths of the heap. A parsed file can take more than ten times its size on
     * disk.
     */
    private final long maxMemoryBytes = Runtime.getRuntime().maxMemory() / 5 * 2;

    private long reservedBytes;
    private final String subject;
    private String currentFile = "";
    private String advice = "";
    private int count;

    public ProblemCollector() {
        this("inventory");
    }

    /**
     * Creates a collector for a document other than an inventory.
     *
     * @param subject what the error message calls the document, as in "The catalogue has 2 problems"
     */
    public ProblemCollector(String subject) {
        this.subject = subject;
    }

    public void add(SourceLocation location, String message) {
        add(location.toProblem(message));
    }

    /** Adds a problem that another collector has found. */
    public void add(Problem problem) {
        count++;
        if (listedProblems.size() < MAX_LISTED) {
            listedProblems.add(problem);
        }
    }

    /** Returns the informational notes of the import. */
    public ImportNotes notes() {
        return notes;
    }

    /**
     * Charges an estimated number of bytes to the import's memory budget, and rejects the import if the budget is
     * exceeded.
     */
    public void reserveMemory(long bytes) {
        reservedBytes += bytes;
        if (reservedBytes > maxMemoryBytes) {
            throw Refusal.tooLarge("Reading this would take more than " + (maxMemoryBytes >> 20)
                    + " MiB of memory, all that this server has for one request; nothing was stored. Split it, or start"
                    + " Convoy with more memory (-Xmx)");
        }
    }

    /** Sets the file to which locations created from now on belong. */
    public void setCurrentFile(String name) {
        currentFile = name;
    }

    /** Returns a location in the current file that has no parent. */
    public SourceLocation rootLocation(int line, int column) {
        return new SourceLocation(line, column, null, currentFile);
    }

    /** Sets advice that applies to all problems. It becomes the remedy of the refusal. */
    public void setAdvice(String text) {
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
    public <T> Optional<T> tryParse(SourceLocation location, Supplier<T> parser) {
        try {
            return Optional.of(parser.get());
        } catch (IllegalArgumentException e) {
            add(location, String.valueOf(e.getMessage()));
            return Optional.empty();
        }
    }

    public Refusal addAndReject(SourceLocation location, String message) {
        add(location, message);
        return toRefusal();
    }

    public Refusal toRefusal() {
        List<Problem> sorted = new ArrayList<>(RepeatedProblems.collapse(
                listedProblems.stream().sorted(BY_POSITION).toList()));
        sorted.sort(BY_POSITION);
        String countText = Plurals.format(sorted.size(), "problem");
        String truncationHint = listedProblems.size() == MAX_LISTED ? ", and perhaps more after them" : "";
        return Refusal.invalid(
                "The " + subject + " has " + countText + truncationHint + "; nothing was stored", advice, sorted);
    }

    public void throwIfAny() {
        if (count > 0) {
            throw toRefusal();
        }
    }
}
