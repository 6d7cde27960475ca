package io.convoy.inventory.file;

import io.convoy.inventory.file.Item.Entry;
import io.convoy.inventory.model.Quoted;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Builds the syntax tree from a parser's events. It rejects excessive nesting and reports duplicate keys. */
final class TreeBuilder {

    /**
     * The estimated memory of a value with its location, excluding its text. The constants below estimate a key with
     * its entry, a mapping or list, and a string's overhead.
     */
    private static final int VALUE = 60;

    private static final int KEY = 100;
    private static final int BRANCH = 200;
    private static final int TEXT = 50;

    private final Problems problems;
    private final int deepest;
    private final @Nullable String[] words = new String[256];
    private final Deque<Branch> open = new ArrayDeque<>();
    private @Nullable Item root;
    private @Nullable Item latest;

    TreeBuilder(Problems problems, int deepest) {
        this.problems = problems;
        this.deepest = deepest;
    }

    /** Returns whether the next scalar is a mapping key. */
    boolean expectsKey() {
        Branch branch = open.peek();
        return branch != null && branch.isMapping && branch.key == null;
    }

    void key(int line, int column, String text) {
        problems.take(KEY);
        Branch branch = open.element();
        branch.key = shared(text);
        branch.keyPlace = branch.place.child(line, column, branch.key);
    }

    void scalar(int line, int column, String text) {
        problems.take(VALUE);
        add(new Item.Scalar(next(line, column), shared(text)));
    }

    /** Deduplicates a string through a small cache, because files repeat their keys and many of their values. */
    private String shared(String text) {
        int place = text.hashCode() & (words.length - 1);
        String known = words[place];
        if (known != null && known.equals(text)) {
            return known;
        }
        problems.take(TEXT + text.length());
        words[place] = text;
        return text;
    }

    void nothing(int line, int column) {
        problems.take(VALUE);
        add(new Item.Nothing(next(line, column)));
    }

    void startMapping(int line, int column) {
        start(line, column, true);
    }

    void startSequence(int line, int column) {
        start(line, column, false);
    }

    void end() {
        Branch branch = open.pop();
        add(
                branch.isMapping
                        ? new Item.Mapping(branch.place, branch.entries, Map.of())
                        : new Item.Sequence(branch.place, branch.items));
    }

    /** Adds an existing item again at the current position, without copying it, as a YAML alias requires. */
    void again(Item item) {
        add(item);
    }

    /** Returns the item that was completed most recently. */
    Optional<Item> latest() {
        return Optional.ofNullable(latest);
    }

    Optional<Item> root() {
        return Optional.ofNullable(root);
    }

    private void start(int line, int column, boolean isMapping) {
        problems.take(BRANCH);
        Place place = next(line, column);
        if (open.size() >= deepest) {
            throw problems.refusal(place, "Nested deeper than " + deepest + " levels, which an inventory never is");
        }
        open.push(new Branch(place, isMapping));
    }

    private Place next(int line, int column) {
        Branch branch = open.peek();
        if (branch == null) {
            return problems.root(line, column);
        }
        String token = branch.key == null ? String.valueOf(branch.items.size()) : branch.key;
        return branch.place.child(line, column, token);
    }

    private void add(Item item) {
        latest = item;
        Branch branch = open.peek();
        if (branch == null) {
            root = item;
        } else if (branch.key == null || branch.keyPlace == null) {
            branch.items.add(item);
        } else {
            addEntry(branch, branch.key, new Entry(branch.keyPlace, item));
        }
    }

    private void addEntry(Branch branch, String key, Entry entry) {
        Entry earlier = branch.entries.putIfAbsent(key, entry);
        if (earlier != null) {
            problems.add(
                    entry.key(),
                    "Key " + Quoted.of(key) + " comes twice, first in line "
                            + earlier.key().line() + ": keep one of them");
        }
        branch.key = null;
    }

    /** A mapping or list whose end has not been parsed yet. */
    private static final class Branch {

        private final Place place;
        private final boolean isMapping;
        private final Map<String, Entry> entries = new LinkedHashMap<>();
        private final List<Item> items = new ArrayList<>();
        private @Nullable String key;
        private @Nullable Place keyPlace;

        private Branch(Place place, boolean isMapping) {
            this.place = place;
            this.isMapping = isMapping;
        }
    }
}
