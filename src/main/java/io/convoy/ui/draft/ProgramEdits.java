package io.convoy.ui.draft;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.convoy.base.Refusal;
import io.convoy.program.model.Program;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The edits of a program that need no form. Each throws a {@code Refusal} if its result is invalid. */
public final class ProgramEdits {

    private static final String AFTER = "after";

    private ProgramEdits() {}

    /** Removes an item. The waves that started after a removed wave then start after its predecessors. */
    public static Program remove(Program program, ProgramPart part, int index) {
        ObjectNode tree = ProgramTree.of(program);
        JsonNode removed = requireItem(part, part.listItems(tree), index);
        if (part == ProgramPart.GENERAL) {
            throw Refusal.notFound("The program's settings cannot be removed");
        }
        ArrayNode list = part.openList(tree);
        list.remove(index);
        if (part == ProgramPart.WAVES) {
            replacePredecessor(list, part.nameOf(removed), listPredecessors(removed));
        }
        return ProgramTree.toProgram(tree);
    }

    /**
     * Swaps an item with the next one. If the next is a wave that starts after this one, the two also swap their places
     * in that chain, because the order of the list alone would not let it start first.
     */
    public static Program swapWithNext(Program program, ProgramPart part, int index) {
        ObjectNode tree = ProgramTree.of(program);
        JsonNode first = requireItem(part, part.listItems(tree), index);
        JsonNode second = requireItem(part, part.listItems(tree), index + 1);
        ArrayNode list = part.openList(tree);
        list.set(index, second);
        list.set(index + 1, first);
        if (part == ProgramPart.WAVES && listPredecessors(second).contains(part.nameOf(first))) {
            replacePredecessor(List.of(second), part.nameOf(first), listPredecessors(first));
            replacePredecessor(list, part.nameOf(second), List.of(part.nameOf(first)));
            ProgramTree.set((ObjectNode) first, AFTER, ProgramTree.toArray(List.of(part.nameOf(second))));
        }
        return ProgramTree.toProgram(tree);
    }

    static JsonNode requireItem(ProgramPart part, List<JsonNode> items, int index) {
        if (index < 0 || index >= items.size()) {
            throw Refusal.notFound("The program has no " + part.noun() + " at this position");
        }
        return items.get(index);
    }

    /** Makes the waves that start after the named wave start after the replacements instead. */
    static void replacePredecessor(Iterable<JsonNode> waves, String name, List<String> replacements) {
        for (JsonNode wave : waves) {
            List<String> predecessors = listPredecessors(wave).stream()
                    .flatMap(predecessor -> predecessor.equals(name) ? replacements.stream() : Stream.of(predecessor))
                    .distinct()
                    .toList();
            ProgramTree.set((ObjectNode) wave, AFTER, ProgramTree.toArray(predecessors));
        }
    }

    /** Removes the clusters from the lists of the waves. */
    static void unlistClusters(Iterable<JsonNode> waves, List<String> clusters) {
        Set<String> unlisted = Set.copyOf(clusters);
        for (JsonNode wave : waves) {
            List<String> remaining = ProgramTree.listTexts(wave.path("clusters")).stream()
                    .filter(cluster -> !unlisted.contains(cluster))
                    .toList();
            ProgramTree.set((ObjectNode) wave, "clusters", ProgramTree.toArray(remaining));
        }
    }

    private static List<String> listPredecessors(JsonNode wave) {
        return ProgramTree.listTexts(wave.path(AFTER));
    }
}
