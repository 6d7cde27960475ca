package io.convoy.program.rules.document;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.cfg.MapperBuilder;
import com.fasterxml.jackson.databind.deser.std.FromStringDeserializer;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializerBase;
import com.fasterxml.jackson.dataformat.yaml.YAMLGenerator;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import io.convoy.common.base.ByteSize;
import io.convoy.common.base.DurationText;
import io.convoy.common.base.Json;
import io.convoy.common.base.Refusal;
import io.convoy.inventory.importer.syntax.ProblemCollector;
import io.convoy.inventory.importer.syntax.YamlTreeParser;
import io.convoy.program.rules.model.Dependency;
import io.convoy.program.rules.model.FailureLimit;
import io.convoy.program.rules.model.HealthCheck;
import io.convoy.program.rules.model.Hook;
import io.convoy.program.rules.model.Limits;
import io.convoy.program.rules.model.Program;
import io.convoy.program.rules.model.Wave;
import io.convoy.program.rules.selection.DurationModel;
import io.convoy.program.rules.selection.Selector;
import io.convoy.program.rules.windows.AgreedCutover;
import io.convoy.program.rules.windows.ChangeFreeze;
import io.convoy.program.rules.windows.Window;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Reads and writes programs, which define the schedule of a fleet's migration, as YAML or as equivalent JSON. The YAML
 * parser reads both formats.
 */
public final class ProgramSerializer {

    /** Treats a section without entries as an empty collection, but rejects a null entry. */
    private static final JsonSetter.Value ABSENT_IS_EMPTY = JsonSetter.Value.construct(Nulls.AS_EMPTY, Nulls.FAIL);

    private static final JsonInclude.Value EVEN_IF_EMPTY =
            JsonInclude.Value.construct(JsonInclude.Include.ALWAYS, JsonInclude.Include.ALWAYS);

    /**
     * Matches the {@code kind: Inventory} header of a fleet inventory file, which an operator may submit by mistake.
     */
    private static final Pattern INVENTORY = Pattern.compile("(?m)^[\\s{]*\"?kind\"?\\s*:\\s*\"?Inventory\\b");

    /** Matches text that may be a YAML anchor, an alias or the start of another document. */
    private static final Pattern REFERENCE = Pattern.compile("(?m)[:\\s,\\[{-][&*]\\w|^---\\s");

    private static final int MAX_DEPTH = 30;
    /** The maximum length of a document in characters, about three million. */
    private static final int MAX_LENGTH = 3 << 20;

    static final ObjectMapper JSON = configure(JsonMapper.builder()).build();
    private static final ObjectMapper YAML = configure(
                    YAMLMapper.builder().disable(YAMLGenerator.Feature.WRITE_DOC_START_MARKER))
            .build();

    private ProgramSerializer() {}

    /**
     * Parses a migration program and validates it with {@link ProgramValidator}. A rejection gives the line and column
     * of each problem.
     */
    public static Program parse(String text) {
        return parseFile(text).program();
    }

    public static ProgramFile parseFile(String text) {
        checkLength(text);
        return ProgramProblemLocator.withProblemLocations(text, () -> parseAndValidate(text));
    }

    /** Rejects an overlong migration program or calendar, because parsing needs far more memory than the text. */
    static void checkLength(String text) {
        if (text.length() > MAX_LENGTH) {
            throw Refusal.tooLarge("This has " + text.length() + " characters, and at most " + MAX_LENGTH
                    + " are read; nothing was changed");
        }
    }

    private static ProgramFile parseAndValidate(String text) {
        if (INVENTORY.matcher(text).find()) {
            throw Refusal.invalid(
                    "This is an inventory, not a program; nothing was changed. Import it: convoy import FILE",
                    List.of());
        }
        rejectYamlReferences(text);
        try {
            ProgramFile file = Optional.ofNullable(YAML.readValue(text, ProgramDocument.class))
                    .orElseThrow(() -> Refusal.invalid("The program is empty; nothing was changed", List.of()))
                    .requireValidHeader()
                    .toFile();
            ProgramValidator.validate(file.program());
            return file;
        } catch (JsonProcessingException e) {
            throw Refusal.invalid(
                    "This is not a program; nothing was changed", List.of(ProgramErrorTranslator.toProblem(e)));
        }
    }

    /**
     * Rejects YAML aliases and multiple documents, because Jackson would read an alias as plain text and ignore a
     * second document. The check reuses the parser for inventory files.
     */
    private static void rejectYamlReferences(String text) {
        if (!REFERENCE.matcher(text).find()) {
            return;
        }
        ProblemCollector problems = new ProblemCollector();
        try {
            YamlTreeParser.read(text, problems, MAX_DEPTH, "write the value out");
            problems.throwIfAny();
        } catch (Refusal refusal) {

            throw Refusal.invalid("This is not a program; nothing was changed", refusal.problems());
        }
    }

    /** Converts an already parsed tree without running {@link ProgramValidator}. */
    static Program fromTree(JsonNode tree) throws JsonProcessingException {
        return JSON.treeToValue(tree, ProgramDocument.class).toProgram();
    }

    public static String toJson(Program program) {
        return Json.write(JSON, program);
    }

    public static String toYaml(Program program) {
        return Json.write(YAML, program);
    }

    public static String formatJsonFile(ProgramFile file) {
        return Json.write(JSON, Download.of(file));
    }

    public static String formatYamlFile(ProgramFile file) {
        return Json.write(YAML, Download.of(file));
    }

    /** Reads the server's own program, which an earlier release may have accepted under other rules. */
    public static ProgramFile parseDownload(String json) {
        return Json.read(JSON, json, ProgramDocument.class, "The program").toFile();
    }

    private record Download(@JsonUnwrapped Program program, Optional<String> knownEntries) {
        static Download of(ProgramFile file) {
            return new Download(
                    file.program(),
                    Optional.of(String.join(" ", file.knownEntries())).filter(text -> !text.isEmpty()));
        }
    }

    /** A migration program with the optional {@code apiVersion} and {@code kind} header of its file. */
    private record ProgramDocument(
            Optional<String> apiVersion,
            Optional<String> kind,
            Optional<Limits> limits,
            List<Window> windows,
            List<ChangeFreeze> freezes,
            List<Wave> waves,
            List<Dependency> dependencies,
            Optional<FailureLimit> failures,
            Optional<DurationModel> pace,
            List<Hook> hooks,
            Optional<LocalDate> deadline,
            List<AgreedCutover> cutovers,
            List<HealthCheck> healthChecks,
            Optional<String> knownEntries) {

        /** Rejects a header that names another kind of document or another API version. */
        ProgramDocument requireValidHeader() {
            requireHeaderValue("apiVersion", apiVersion, "convoy/v1");
            requireHeaderValue("kind", kind, "Program");
            return this;
        }

        private static void requireHeaderValue(String key, Optional<String> actual, String expected) {
            actual.filter(value -> !value.equals(expected)).ifPresent(value -> {
                throw Refusal.invalidAt("/" + key, key + " is " + expected + " here, not '" + value + "'");
            });
        }

        ProgramFile toFile() {
            return new ProgramFile(toProgram(), ProgramEntry.parseDigests(knownEntries.orElse("")));
        }

        Program toProgram() {
            return new Program(
                    limits.orElse(Limits.ONE_AT_A_TIME),
                    windows,
                    freezes,
                    waves,
                    dependencies,
                    failures,
                    pace,
                    hooks,
                    deadline,
                    cutovers,
                    healthChecks);
        }
    }

    private static <M extends ObjectMapper, B extends MapperBuilder<M, B>> B configure(B builder) {
        SimpleModule module = new SimpleModule("sizes")
                .addSerializer(ByteSize.class, new SizeWriter())
                .addDeserializer(Duration.class, new DurationReader())
                .addDeserializer(ByteSize.class, new SizeReader());
        return builder.addModules(new Jdk8Module(), new JavaTimeModule(), module)
                .defaultPropertyInclusion(
                        JsonInclude.Value.construct(JsonInclude.Include.NON_EMPTY, JsonInclude.Include.ALWAYS))
                // Write empty selectors and strings too. An empty selector means all clusters, and omitting an empty
                // name would make the document unreadable.
                .withConfigOverride(Selector.class, selectors -> selectors.setIncludeAsProperty(EVEN_IF_EMPTY))
                .withConfigOverride(String.class, texts -> texts.setIncludeAsProperty(EVEN_IF_EMPTY))
                .withConfigOverride(List.class, lists -> lists.setSetterInfo(ABSENT_IS_EMPTY))
                .withConfigOverride(Set.class, sets -> sets.setSetterInfo(ABSENT_IS_EMPTY))
                .disable(SerializationFeature.WRITE_DURATIONS_AS_TIMESTAMPS)
                .disable(SerializationFeature.WRITE_DATES_AS_TIMESTAMPS)
                .enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
                // Reject fractions for integer fields, because a limit of 1.5 clusters would otherwise silently become
                // 1.
                .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT)
                .enable(MapperFeature.ACCEPT_CASE_INSENSITIVE_ENUMS)
                .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION);
    }

    /** Writes a size such as {@code 400MiB}. */
    private static final class SizeWriter extends ToStringSerializerBase {
        SizeWriter() {
            super(ByteSize.class);
        }

        @Override
        public String valueToString(Object value) {
            return ((ByteSize) value).toExactString();
        }
    }

    /** Reads a duration such as {@code 30m}. */
    private static final class DurationReader extends FromStringDeserializer<Duration> {
        DurationReader() {
            super(Duration.class);
        }

        @Override
        protected Duration _deserialize(String text, com.fasterxml.jackson.databind.DeserializationContext context) {
            return DurationText.parse(text);
        }
    }

    /** Reads a size such as {@code 400MiB}. */
    private static final class SizeReader extends FromStringDeserializer<ByteSize> {
        SizeReader() {
            super(ByteSize.class);
        }

        @Override
        protected ByteSize _deserialize(String text, com.fasterxml.jackson.databind.DeserializationContext context) {
            return ByteSize.parse(text);
        }
    }
}
