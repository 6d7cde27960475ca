package io.convoy.inventory.binding;

import io.convoy.base.ByteSize;
import io.convoy.base.ClusterName;
import io.convoy.inventory.file.ImportFormat;
import io.convoy.inventory.file.Item;
import io.convoy.inventory.file.Problems;
import io.convoy.inventory.file.SourceReport;
import io.convoy.inventory.file.SourceText;
import io.convoy.inventory.gathering.Gathering;
import io.convoy.inventory.gathering.SourceMapping;
import io.convoy.inventory.model.Fleet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Reads inventory files into a {@link Fleet}: it decodes the bytes, parses the text into a tree and binds the tree to
 * the model. All problems are reported in one {@code Refusal}, each with its line, column and JSON pointer.
 */
public final class InventoryReader {

    /** The maximum nesting depth. It exceeds that of any real inventory and is far too small to overflow the stack. */
    public static final int DEEPEST = 30;

    private final ByteSize largestFile;

    public InventoryReader(ByteSize largestFile) {
        this.largestFile = largestFile;
    }

    /**
     * Reads a fleet from one file.
     *
     * @param fleetName the name to use if the format cannot name a fleet; Convoy's native format carries its own
     */
    public Fleet read(byte[] file, ImportFormat format, String fleet) {
        return reading(file, format, fleet).fleet();
    }

    /** Reads a fleet from one file, with a report of what was guessed or ignored. */
    public Reading reading(byte[] file, ImportFormat format, String fleet) {
        return reading(Sources.of(file, format), fleet);
    }

    /**
     * Reads a fleet from one or more files, which are merged cluster by cluster, with a report of what was guessed or
     * ignored.
     */
    public Reading reading(Sources sources, String fleet) {
        Problems problems = new Problems();
        SourceText.check(
                sources.files().stream()
                        .mapToLong(file -> file.content().length)
                        .sum(),
                largestFile);
        if (sources.files().stream().allMatch(file -> file.content().length == 0)) {
            throw problems.refusal(problems.root(1, 1), "The file is empty");
        }
        Gathering gathering = new Gathering(mapping(sources.mapping(), problems), problems);
        Item tree = new SourceReader(sources, problems).read(fleet, gathering);
        return new Reading(
                new InventoryBinder(problems).bind(tree),
                origin(gathering),
                gathering.said(),
                gathering.withEnvironment(),
                problems.notes().report());
    }

    private static Origin origin(Gathering gathering) {
        if (gathering.size() == 0) {
            return Origin.INVENTORY;
        }
        return gathering.isOfTables() ? Origin.TABLE : Origin.TOOL;
    }

    private SourceMapping mapping(Optional<SourceFile> file, Problems problems) {
        if (file.isEmpty()) {
            return SourceMapping.NONE;
        }
        SourceText.check(file.get().content().length, largestFile);
        problems.reading("mapping");
        return MappingReader.read(SourceText.decode(file.get().content(), problems), problems);
    }

    /**
     * The fleet that was read, and how the files were interpreted.
     *
     * @param providedColumns the columns, or equivalent fields of a tool's output, for which the files have a value
     * @param clustersWithEnvironment the clusters whose environment was stated rather than guessed
     */
    public record Reading(
            Fleet fleet, Origin origin, Set<String> said, Set<String> withEnvironment, SourceReport report) {

        public Reading {
            said = Set.copyOf(said);
            withEnvironment = Set.copyOf(withEnvironment);
        }

        public boolean saysEnvironment(ClusterName cluster) {
            return withEnvironment.contains(cluster.value());
        }

        public List<String> leftOut() {
            return report.left();
        }
    }
}
