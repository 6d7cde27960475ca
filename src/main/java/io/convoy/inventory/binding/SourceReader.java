package io.convoy.inventory.binding;

import io.convoy.base.Refusal;
import io.convoy.inventory.file.ImportFormat;
import io.convoy.inventory.file.Item;
import io.convoy.inventory.file.JsonTree;
import io.convoy.inventory.file.Problems;
import io.convoy.inventory.file.SourceText;
import io.convoy.inventory.file.YamlDocuments;
import io.convoy.inventory.file.YamlTree;
import io.convoy.inventory.gathering.Gathering;
import io.convoy.inventory.table.TableReader;
import io.convoy.inventory.tools.Tools;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Detects the format of each file from its content, and reads all files into one inventory tree. */
final class SourceReader {

    /** The maximum nesting depth for tool output, which nests deeper than hand-written files. */
    private static final int DEEPEST_OF_TOOLS = 100;

    private static final Pattern OWN = Pattern.compile("(?i)[\"']?apiVersion[\"']?\\s*:\\s*[\"']?convoy/");
    private static final Pattern OWN_KEYS = Pattern.compile("(?im)^(fleet|clusters)\\s*:");
    private static final Pattern OTHER_KINDS =
            Pattern.compile("(?m)^[ \\t\"'{,]*kind[\"']?\\s*:\\s*[\"']?(Program|Mapping|ChangePlan)\\b");
    /** Matches the start of a JSON object. YAML may also begin with a brace, but rarely with a quoted key. */
    private static final Pattern JSON = Pattern.compile("\\s*\\{\\s*[\"}]");

    private static final Pattern DOCUMENT = Pattern.compile("---|\\{|\\[|- |[\\w.\"'/-]{1,200}\\s*:(\\s|$)");
    private static final Pattern SECTION = Pattern.compile("\\[[^\\[\\]\\s,]{1,200}]\\s*(#.*)?");

    private final Problems problems;
    private final Sources sources;

    SourceReader(Sources sources, Problems problems) {
        this.sources = sources;
        this.problems = problems;
    }

    Item read(String fleet, Gathering gathering) {
        for (SourceFile file : inOrder()) {
            Optional<Item> own = own(file);
            if (own.isPresent() && sources.files().size() == 1) {
                return own.get();
            }
            own.ifPresent(item -> {
                throw problems.refusal(item.place(), "This is an inventory of Convoy: import it by itself");
            });
            read(file, gathering);
        }
        return gathering.document(fleet);
    }

    /**
     * Returns the files with Ansible variable files first, because the variables must be known before the hosts are
     * read.
     */
    private List<SourceFile> inOrder() {
        return sources.files().stream()
                .sorted(Comparator.comparing(file -> !Tools.isAboutHosts(SourceText.head(file.content()))))
                .toList();
    }

    /** Parses a file in Convoy's native format; returns empty if the file has another format. */
    private Optional<Item> own(SourceFile file) {
        problems.reading(sources.files().size() == 1 ? "" : file.name());
        Optional<ImportFormat> format = sources.format();
        if (format.isPresent() && format.get() != ImportFormat.YAML && format.get() != ImportFormat.JSON) {
            return Optional.empty();
        }
        if (format.isEmpty() && (file.content().length == 0 || !isOwn(file))) {
            return Optional.empty();
        }
        String text = SourceText.decode(file.content(), problems);
        boolean isJson = format.map(ImportFormat.JSON::equals)
                .orElseGet(() -> JSON.matcher(text).lookingAt());
        problems.notes().recognised(problems.root(1, 1), ImportFormat.YAML.description());
        return Optional.of(
                isJson
                        ? JsonTree.read(text, problems, InventoryReader.DEEPEST)
                        : YamlTree.read(text, problems, InventoryReader.DEEPEST));
    }

    private static boolean isOwn(SourceFile file) {
        String head = SourceText.head(file.content());
        return !OTHER_KINDS.matcher(head).find()
                && (OWN.matcher(head).find() || OWN_KEYS.matcher(head).find());
    }

    private void read(SourceFile file, Gathering gathering) {
        int before = gathering.size();
        Set<ImportFormat> found = recognise(file, gathering);
        Optional<ImportFormat> wanted = sources.format().filter(format -> !found.contains(format));
        if (wanted.isPresent() && !found.isEmpty()) {
            throw problems.refusal(
                    problems.root(1, 1),
                    "This is not " + wanted.get().description() + " but " + described(found)
                            + ": leave the format out");
        }
        if (gathering.size() == before
                && gathering.remembers()
                && sources.files().size() > 1
                && !found.isEmpty()) {
            problems.notes().recognised(problems.root(1, 1), "variables of Ansible");
            return;
        }
        if (found.isEmpty() || gathering.size() == before) {
            throw unknown(file, found);
        }
        problems.notes().recognised(problems.root(1, 1), described(found));
        problems.notes().understood(problems.root(1, 1), gathering.told(before));
        gathering.guessEnvironment(before, file.name());
    }

    private static String described(Set<ImportFormat> formats) {
        return formats.stream().map(ImportFormat::description).collect(Collectors.joining(" and "));
    }

    private Set<ImportFormat> recognise(SourceFile file, Gathering gathering) {
        if (TableReader.isWorkbook(file.content())) {
            TableReader.workbook(file.content(), gathering);
            return EnumSet.of(ImportFormat.XLSX);
        }
        Seeming.ofBytes(file.content()).ifPresent(what -> {
            throw problems.refusal(problems.root(1, 1), "This seems to be " + what);
        });
        String text = SourceText.decodeAny(file.content(), problems);
        if (sources.format().equals(Optional.of(ImportFormat.CSV))) {
            TableReader.csv(text, gathering);
            return EnumSet.of(ImportFormat.CSV);
        }
        return Tools.readPrinted(text, gathering)
                .<Set<ImportFormat>>map(EnumSet::of)
                .orElseGet(() -> tableOrDocument(text, gathering));
    }

    private Set<ImportFormat> tableOrDocument(String text, Gathering gathering) {
        if (TableReader.knows(text)) {
            TableReader.csv(text, gathering);
            return EnumSet.of(ImportFormat.CSV);
        }
        if (isDocument(text)) {
            Optional<List<Item>> documents = documents(text);
            if (documents.isPresent()) {
                return Tools.readDocuments(documents.get(), gathering);
            }
        }
        Optional<ImportFormat> lines = Tools.readLines(text, gathering);
        if (lines.isPresent()) {
            return EnumSet.of(lines.get());
        }
        if (TableReader.looksLikeOne(text)) {
            TableReader.csv(text, gathering);
            return EnumSet.of(ImportFormat.CSV);
        }
        return EnumSet.noneOf(ImportFormat.class);
    }

    /**
     * Returns whether the text looks like YAML or JSON, judging by its first line that is neither blank nor a comment.
     */
    private static boolean isDocument(String text) {
        return text.lines()
                .map(String::strip)
                .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                .findFirst()
                .filter(line -> DOCUMENT.matcher(line).lookingAt()
                        && !SECTION.matcher(line).matches())
                .isPresent();
    }

    /**
     * Parses the text as JSON or YAML. Returns empty if it turns out to be something else, such as a table whose title
     * looked like a key.
     */
    private Optional<List<Item>> documents(String text) {
        String start = text.stripLeading();
        if (start.startsWith("{") || start.startsWith("[")) {
            return Optional.of(List.of(JsonTree.read(text, problems, DEEPEST_OF_TOOLS)));
        }
        if (!TableReader.looksLikeOne(text) && Seeming.ofText(text).isEmpty()) {
            return Optional.of(YamlDocuments.read(text, problems, DEEPEST_OF_TOOLS));
        }
        try {
            return Optional.of(YamlDocuments.read(text, new Problems(), DEEPEST_OF_TOOLS))
                    .filter(items -> items.stream().anyMatch(Item.Mapping.class::isInstance));
        } catch (Refusal e) {
            return Optional.empty();
        }
    }

    private Refusal unknown(SourceFile file, Set<ImportFormat> found) {
        String left = String.join("; ", problems.notes().report().left());
        String seeming = found.isEmpty()
                ? Seeming.ofText(SourceText.decodeAny(file.content(), problems))
                        .orElse("Convoy does not recognise the format of this file")
                : "This was read as " + described(found) + ", and no cluster of Cassandra or Kafka was found in it"
                        + (left.isEmpty()
                                ? ""
                                : " (left out: " + left.substring(0, Math.min(left.length(), 300)) + ")");
        return problems.refusal(
                problems.root(1, 1), seeming + ". docs/inventory.md shows every form that is read, with a sample");
    }
}
