package io.convoy.engine.k8ssandra.model;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds plain-text secrets in a Kubernetes resource, judging by the names of their keys. */
public final class PlainTextSecretFinder {

    private static final Pattern SECRET_KEY = Pattern.compile("(?i).*(password|passwd|secretkey|authparams|token)$");
    private static final Pattern HARMLESS_KEY =
            Pattern.compile("(?i).*(num_tokens|initial_token|serviceAccountToken)$");

    /** Matches an assignment of a secret, and a URL with a password. A value that starts with $ is a reference. */
    private static final Pattern SECRET_IN_TEXT = Pattern.compile(
            "(?i)(password|passwd|passphrase|client_secret|(secret|access|api|license)[_-]?key|(?<!initial_|serviceAccount)token)"
                    + "[\"']? *[=:] *[\"']?[^\\s\"'$]|://[^\\s/:@]*:[^\\s/@$][^\\s/@]*@");

    private PlainTextSecretFinder() {}

    /**
     * Returns the dotted paths of the resource's fields that hold a plain-text secret. The secret values are never
     * returned.
     */
    public static List<String> findPaths(Resource resource) {
        List<String> paths = new ArrayList<>();
        collectPaths("", resource, paths);
        return paths;
    }

    /**
     * Works like {@link #findPaths}, but knows more names and also searches texts, such as JVM options. The check of an old
     * K8ssandraCluster does not use it, because it would block plans that were approved under an earlier release.
     */
    public static List<String> findSuspectPaths(Resource resource) {
        return Stream.concat(findPaths(resource).stream(), searchTexts("", resource.tree()))
                .distinct()
                .toList();
    }

    private static Stream<String> searchTexts(String path, Object value) {
        if (value instanceof List<?> items) {
            return items.stream().flatMap(item -> searchTexts(path, item));
        }
        if (value instanceof Map<?, ?> fields) {
            return fields.entrySet().stream().flatMap(field -> {
                Object name = field.getKey().equals("value") ? fields.get("name") : field.getKey();
                return searchTexts(
                        (path.isEmpty() ? "" : path + ".") + field.getKey(),
                        field.getValue() instanceof String text ? name + "=" + text : field.getValue());
            });
        }
        return value instanceof String text && SECRET_IN_TEXT.matcher(text).find() ? Stream.of(path) : Stream.empty();
    }

    private static void collectPaths(String path, Resource section, List<String> paths) {
        section.tree().forEach((key, value) -> {
            String keyPath = path.isEmpty() ? key : path + "." + key;
            if (value instanceof List<?>) {
                section.listAt(key).forEach(item -> collectPaths(keyPath, item, paths));
            } else if (section.textAt(key).isPresent()) {
                boolean hasSecretKey = SECRET_KEY.matcher(key).matches()
                        && !HARMLESS_KEY.matcher(key).matches();
                // A container's environment variable has the form {name: ..., value: ...}, so its "name" field, not the
                // key, shows whether the value is a secret.
                boolean isSecretVariable = key.equals("value")
                        && section.textAt("name")
                                .filter(name -> SECRET_KEY.matcher(name).matches())
                                .isPresent();
                if ((hasSecretKey && value instanceof String) || isSecretVariable) {
                    paths.add(keyPath);
                }
            } else {
                collectPaths(keyPath, section.childAt(key), paths);
            }
        });
    }
}
