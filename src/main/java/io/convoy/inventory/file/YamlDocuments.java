package io.convoy.inventory.file;

import static io.convoy.inventory.file.YamlEvents.column;
import static io.convoy.inventory.file.YamlEvents.line;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.snakeyaml.engine.v2.events.AliasEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.NodeEvent;
import org.snakeyaml.engine.v2.events.ScalarEvent;

/**
 * Parses YAML as other tools write it, with several documents, custom tags and anchors. An alias shares the anchored
 * item instead of copying it, so aliases cannot inflate the tree.
 */
public final class YamlDocuments {

    private final Problems problems;
    private final int deepest;
    private final List<Item> documents = new ArrayList<>();
    private final Map<String, Item> anchors = new HashMap<>();
    private final Deque<Optional<String>> open = new ArrayDeque<>();
    private TreeBuilder tree;

    private YamlDocuments(Problems problems, int deepest) {
        this.problems = problems;
        this.deepest = deepest;
        this.tree = new TreeBuilder(problems, deepest);
    }

    /** Parses the text and returns its non-empty documents. */
    public static List<Item> read(String text, Problems problems, int deepest) {
        YamlDocuments reader = new YamlDocuments(problems, deepest);
        new YamlEvents(text, problems).forEach(reader::accept);
        return reader.documents;
    }

    private void accept(Event event) {
        switch (event.getEventId()) {
            case DocumentStart -> tree = new TreeBuilder(problems, deepest);
            case DocumentEnd -> tree.root().filter(item -> !item.isNothing()).ifPresent(documents::add);
            case Alias -> alias((AliasEvent) event);
            case Scalar -> scalar((ScalarEvent) event);
            case MappingStart, SequenceStart -> start((NodeEvent) event);
            case MappingEnd, SequenceEnd -> end();
            case StreamStart, StreamEnd, Comment -> {}
        }
    }

    private void alias(AliasEvent event) {
        Item meant = anchors.get(String.valueOf(event.getAlias()));
        if (tree.expectsKey() || meant == null) {
            throw problems.refusal(
                    problems.root(line(event), column(event)),
                    "'*" + event.getAlias() + "' refers to nothing defined" + " before it");
        }
        tree.again(meant);
    }

    private void scalar(ScalarEvent event) {
        if (tree.expectsKey()) {
            tree.key(line(event), column(event), event.getValue());
        } else if (event.isPlain() && YamlTree.NOTHING.contains(event.getValue())) {
            tree.nothing(line(event), column(event));
        } else {
            tree.scalar(line(event), column(event), event.getValue());
            remember(event.getAnchor().map(Object::toString));
        }
    }

    private void start(NodeEvent event) {
        if (tree.expectsKey()) {
            throw problems.refusal(
                    problems.root(line(event), column(event)),
                    "Write a single word as the key here, not a list or a" + " mapping");
        }
        open.push(event.getAnchor().map(Object::toString));
        if (event.getEventId() == Event.ID.MappingStart) {
            tree.startMapping(line(event), column(event));
        } else {
            tree.startSequence(line(event), column(event));
        }
    }

    private void end() {
        tree.end();
        remember(open.pop());
    }

    private void remember(Optional<String> anchor) {
        anchor.ifPresent(name -> tree.latest().ifPresent(item -> anchors.put(name, item)));
    }
}
