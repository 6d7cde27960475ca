package io.convoy;

import com.sun.source.tree.AnnotationTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.ModifiersTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreePath;
import com.sun.source.util.Trees;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/** Renders the settings of the {@code @ConfigMapping} interfaces, with their defaults and Javadoc, as the rows of a Markdown table. */
final class SettingsReference {

    private static final Pattern QUOTED = Pattern.compile("\"(.*)\"");
    private static final Pattern INLINE_TAG = Pattern.compile("\\{@code ([^}]*)}");

    private final Trees trees;
    private final Map<String, String> rows = new TreeMap<>();

    private SettingsReference(Trees trees) {
        this.trees = trees;
    }

    /** Returns each row by the name of its setting. */
    static Map<String, String> renderRows(List<Path> sources) throws IOException {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        try (StandardJavaFileManager files = compiler.getStandardFileManager(null, null, StandardCharsets.UTF_8)) {
            JavacTask task = (JavacTask) compiler.getTask(
                    null, files, null, List.of("-proc:none"), null, files.getJavaFileObjectsFromPaths(sources));
            SettingsReference reference = new SettingsReference(Trees.instance(task));
            for (CompilationUnitTree unit : task.parse()) {
                ClassTree type = (ClassTree) unit.getTypeDecls().get(0);
                reference.addSettings(
                        unit,
                        type,
                        findValue(type.getModifiers(), "ConfigMapping").orElseThrow());
            }
            return reference.rows;
        }
    }

    private void addSettings(CompilationUnitTree unit, ClassTree type, String prefix) {
        for (MethodTree method : listMembers(type, MethodTree.class)) {
            if (method.getBody() != null) {
                continue;
            }
            String returnType = method.getReturnType().toString();
            String name = prefix + "."
                    + method.getName().toString().replaceAll("(?=[A-Z])", "-").toLowerCase(Locale.ROOT)
                    + (returnType.startsWith("Map<") ? ".NAME" : "");
            Optional<ClassTree> group = listMembers(type, ClassTree.class).stream()
                    .filter(nested -> returnType.endsWith(nested.getSimpleName() + ">"))
                    .findFirst();
            if (group.isPresent()) {
                addSettings(unit, group.get(), returnType.startsWith("List<") ? name + "[N]" : name);
            } else {
                String defaultValue = findValue(method.getModifiers(), "WithDefault")
                        .map(value -> "`" + value + "`")
                        .orElse("");
                rows.put(
                        name,
                        "| `" + name + "` | " + defaultValue + " | "
                                + describeSetting(name, TreePath.getPath(unit, method)) + " |\n");
            }
        }
    }

    private String describeSetting(String name, TreePath method) {
        String comment = Objects.requireNonNull(trees.getDocComment(method), name + " needs a Javadoc comment");
        if (comment.contains("{@link")) {
            throw new AssertionError("The manual prints the Javadoc of " + name + ", so it must not link to code");
        }
        return INLINE_TAG
                .matcher(comment.replace("<p>", "").replaceAll("\\s+", " ").strip())
                .replaceAll("`$1`")
                .replace("|", "\\|");
    }

    private static <T> List<T> listMembers(ClassTree type, Class<T> kind) {
        return type.getMembers().stream()
                .filter(kind::isInstance)
                .map(kind::cast)
                .toList();
    }

    private static Optional<String> findValue(ModifiersTree modifiers, String annotation) {
        return modifiers.getAnnotations().stream()
                .filter(candidate -> candidate.getAnnotationType().toString().equals(annotation))
                .map(AnnotationTree::toString)
                .map(QUOTED::matcher)
                .filter(Matcher::find)
                .map(quoted -> quoted.group(1))
                .findFirst();
    }
}
