package io.convoy.web.api.inventory;

import io.convoy.common.base.ClusterName;
import io.convoy.inventory.document.FieldChange;
import io.convoy.inventory.store.ImportResult;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The result of an inventory import or of its dry run.
 *
 * @param added the names of clusters that were not stored before
 * @param removed the stored clusters that the files no longer contain and that were deleted, because the request had
 *     {@code prune=true}
 * @param missing the stored clusters that the files no longer contain but that were kept, because the request did not
 *     have {@code prune=true}
 * @param unchanged the number of unchanged clusters
 * @param facts a short description of each added, removed and missing cluster
 * @param recognisedAs the format that was detected for each file
 * @param understood descriptions of what was found in the files
 * @param guessed the values that were inferred, each with its line number
 * @param left the valid content that was not imported, each with its line number
 * @param questions the information that no file contains and that an operator must supply
 * @param newLogins one line for each login that Convoy will send to new hosts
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
        boolean dryRun,
        List<String> newLogins) {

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
        // An older server does not send this list.
        newLogins = newLogins == null ? List.of() : List.copyOf(newLogins);
    }

    /** A cluster of which the import changed some fields. */
    public record Changed(String name, List<Fact> facts) {
        public Changed {
            facts = List.copyOf(facts);
        }

        static Changed of(ImportResult.ChangedCluster changed) {
            return new Changed(
                    changed.name().value(),
                    changed.facts().stream().map(Fact::of).toList());
        }
    }

    /**
     * One changed field.
     *
     * @param fact the path of the field, for example {@code datacenters.dc_old.racks.us-east-1a.nodes}
     * @param before the old value, or null if the field is new
     * @param after the new value, or null if the field was removed
     */
    public record Fact(
            String fact, @Nullable String before, @Nullable String after) {

        static Fact of(FieldChange change) {
            return new Fact(
                    change.fact(), change.before().orElse(null), change.after().orElse(null));
        }
    }

    static ImportBody of(ImportResult result) {
        return new ImportBody(
                result.fleet(),
                toNames(result.added()),
                result.changed().stream().map(Changed::of).toList(),
                toNames(result.removed()),
                toNames(result.missing()),
                result.unchanged(),
                result.facts().entrySet().stream()
                        .collect(Collectors.toMap(fact -> fact.getKey().value(), Map.Entry::getValue)),
                result.report().recognisedAs(),
                result.report().understood(),
                result.report().guessed(),
                result.report().ignored(),
                result.report().questions(),
                result.dryRun(),
                result.newLogins());
    }

    private static List<String> toNames(List<ClusterName> clusters) {
        return clusters.stream().map(ClusterName::value).toList();
    }
}
