package io.convoy.api.inventory;

import io.convoy.base.ClusterName;
import io.convoy.inventory.document.FieldChange;
import io.convoy.inventory.store.InventoryImport;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * What an import did, or would do.
 *
 * @param added names of clusters that were not stored
 * @param removed names of the fleet's clusters that are no longer in the file, with {@code prune=true}
 * @param missing the same without: they stay
 * @param unchanged how many stay as they are
 * @param facts what the added, removed and missing ones are, in a few words each
 * @param recognisedAs what each file was taken for, by what is in it
 * @param understood what was found in the files
 * @param guessed what they do not say in so many words, with its line
 * @param left what of the files was not taken over and is no mistake, with its line
 * @param questions what no file says and people know
 */
public record ImportBody(
        String fleet,
        List<String> added,
        List<Changed> changed,
        List<String> removed,
        List<String> missing,
        int unchanged,
        Map<String, String> facts,
        List<String> recognisedAs,
        List<String> understood,
        List<String> guessed,
        List<String> left,
        List<String> questions,
        boolean dryRun) {

    public ImportBody {
        added = List.copyOf(added);
        changed = List.copyOf(changed);
        removed = List.copyOf(removed);
        missing = List.copyOf(missing);
        facts = Collections.unmodifiableMap(new TreeMap<>(facts));
        recognisedAs = List.copyOf(recognisedAs);
        understood = List.copyOf(understood);
        guessed = List.copyOf(guessed);
        left = List.copyOf(left);
        questions = List.copyOf(questions);
    }

    /** A cluster of which some facts are new. */
    public record Changed(String name, List<Fact> facts) {
        public Changed {
            facts = List.copyOf(facts);
        }
    }

    /**
     * One fact.
     *
     * @param fact where, for example {@code datacenters.dc_old.racks.us-east-1a.nodes}
     * @param before null when it is new
     * @param after null when it is gone
     */
    public record Fact(
            String fact, @Nullable String before, @Nullable String after) {

        static Fact of(FieldChange change) {
            return new Fact(
                    change.fact(), change.before().orElse(null), change.after().orElse(null));
        }
    }

    static ImportBody of(InventoryImport result) {
        return new ImportBody(
                result.fleet(),
                names(result.added()),
                result.changed().stream()
                        .map(changed -> new Changed(
                                changed.name().value(),
                                changed.facts().stream().map(Fact::of).toList()))
                        .toList(),
                names(result.removed()),
                names(result.missing()),
                result.unchanged(),
                result.facts().entrySet().stream()
                        .collect(Collectors.toMap(fact -> fact.getKey().value(), Map.Entry::getValue)),
                result.report().recognisedAs(),
                result.report().understood(),
                result.report().guessed(),
                result.report().left(),
                result.report().questions(),
                result.dryRun());
    }

    private static List<String> names(List<ClusterName> clusters) {
        return clusters.stream().map(ClusterName::value).toList();
    }
}
