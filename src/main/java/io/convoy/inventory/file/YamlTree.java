package io.convoy.inventory.file;

import static io.convoy.inventory.file.YamlEvents.column;
import static io.convoy.inventory.file.YamlEvents.line;

import io.convoy.inventory.model.Quoted;
import java.util.Optional;
import java.util.Set;
import org.snakeyaml.engine.v2.events.AliasEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.MappingStartEvent;
import org.snakeyaml.engine.v2.events.NodeEvent;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.events.SequenceStartEvent;

/**
 * Parses YAML 1.2 event by event, without expansion or recursion. It rejects aliases, anchors, tags outside the core
 * schema, non-scalar keys and a second document, each with a clear message.
 */
public final class YamlTree {

    private static final String CORE_TAG = "tag:yaml.org,2002:";
    private static final Set<String> CORE_TAGS = Set.of("str", "int", "float", "bool", "null", "map", "seq");
    static final Set<String> NOTHING = Set.of("", "~", "null", "Null", "NULL");

    private final Problems problems;
    private final TreeBuilder tree;
    private int documents;
    private boolean incomplete;

    private YamlTree(Problems problems, int deepest) {
        this.problems = problems;
        this.tree = new TreeBuilder(problems, deepest);
    }

    public static Item read(String text, Problems problems, int deepest) {
        YamlTree reader = new YamlTree(problems, deepest);
        new YamlEvents(text, problems).forEach(reader::accept);
        if (reader.incomplete) {
            throw problems.refusal();
        }
        return reader.tree
                .root()
                .orElseThrow(() -> problems.refusal(problems.root(1, 1), "The file holds comments only: it is empty"));
    }

    private void accept(Event event) {
        switch (event.getEventId()) {
            case DocumentStart -> startDocument(event);
            case Alias -> alias((AliasEvent) event);
            case Scalar -> scalar((ScalarEvent) event);
            case MappingStart -> startMapping((MappingStartEvent) event);
            case SequenceStart -> startSequence((SequenceStartEvent) event);
            case MappingEnd, SequenceEnd -> tree.end();
            case StreamStart, StreamEnd, DocumentEnd, Comment -> {}
        }
    }

    private void startDocument(Event event) {
        documents++;
        if (documents > 1) {
            throw problems.refusal(
                    problems.root(line(event), column(event)),
                    "A second document starts here: put each document into a file of its own");
        }
    }

    private void alias(AliasEvent event) {
        report(event, "'*" + event.getAlias() + "' is an alias: write the value out, or put it into 'defaults'");
        incomplete = true;
        takeNothing(event);
    }

    private void scalar(ScalarEvent event) {
        checkAnchorAndTag(event, event.getTag());
        boolean nothing = event.isPlain() && NOTHING.contains(event.getValue());
        if (nothing) {
            takeNothing(event);
        } else if (tree.expectsKey()) {
            tree.key(line(event), column(event), event.getValue());
        } else {
            tree.scalar(line(event), column(event), event.getValue());
        }
    }

    private void takeNothing(Event event) {
        if (tree.expectsKey()) {
            tree.key(line(event), column(event), "");
        } else {
            tree.nothing(line(event), column(event));
        }
    }

    private void startMapping(MappingStartEvent event) {
        checkKey(event);
        checkAnchorAndTag(event, event.getTag());
        tree.startMapping(line(event), column(event));
    }

    private void startSequence(SequenceStartEvent event) {
        checkKey(event);
        checkAnchorAndTag(event, event.getTag());
        tree.startSequence(line(event), column(event));
    }

    private void checkKey(Event event) {
        if (tree.expectsKey()) {
            throw problems.refusal(
                    problems.root(line(event), column(event)),
                    "Write a single word as the key here, not a list or a" + " mapping");
        }
    }

    private void checkAnchorAndTag(NodeEvent event, Optional<String> tag) {
        event.getAnchor()
                .ifPresent(anchor ->
                        report(event, "'&" + anchor + "' is an anchor: remove it, and write out what it is used for"));
        tag.filter(given -> !isCore(given))
                .ifPresent(given -> report(event, "Tag " + Quoted.of(given) + " has no meaning here: remove it"));
    }

    private static boolean isCore(String tag) {
        return tag.equals("!") || (tag.startsWith(CORE_TAG) && CORE_TAGS.contains(tag.substring(CORE_TAG.length())));
    }

    private void report(Event event, String message) {
        problems.add(problems.root(line(event), column(event)), message);
    }
}
