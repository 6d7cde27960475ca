package io.convoy.engine.k8ssandra.model;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds plain-text secrets in a Kubernetes resource, judging by the names of their keys. */
public final class PlainTextSecretFinder {

    private static final Pattern SECRET_KEY = Pattern.compile("(?i).*(password|passwd|secretkey|authparams|token)$");
    private static final Pattern HARMLESS_KEY =
            Pattern.compile("(?i).*(num_tokens|initial_token|serviceAccountToken)$");

    /** Matches what precedes the secret in an assignment or a URL. A value that starts with $ is a reference. */
    private static final Pattern SECRET_IN_TEXT =
            Pattern.compile("(?i)(password|passwd|passphrase|(store|key|[._])pass|[._](pwd|secret)|clientSecret|"
                    + "(secret|access|api|license)[_-]?key|(?<!initial_|serviceAccount)token)"
                    + "[\"']? *[=:] *[\"']?(?=[^\\s\"'$])|://[^\\s/:@]*:(?=[^\\s/@$][^\\s/@]*@)");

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
        return ResourceField.listAll(resource).stream()
                .filter(field -> findSecretStart(field).isPresent())
                .map(ResourceField::path)
                .distinct()
                .toList();
    }

    /** Returns the index in the field's text at which its first secret begins. */
    static OptionalInt findSecretStart(ResourceField field) {
        if (field.value() instanceof Boolean || field.text().isEmpty()) {
            return OptionalInt.empty();
        }
        if (isSecretKey(field.name())) {
            return OptionalInt.of(0);
        }
        String prefix = field.name() + "=";
        Matcher secret = SECRET_IN_TEXT.matcher(prefix + field.text());
        return secret.find() ? OptionalInt.of(Math.max(0, secret.end() - prefix.length())) : OptionalInt.empty();
    }

    private static boolean isSecretKey(String key) {
        return SECRET_KEY.matcher(key).matches() && !HARMLESS_KEY.matcher(key).matches();
    }

    private static void collectPaths(String path, Resource section, List<String> paths) {
        section.tree().forEach((key, value) -> {
            String keyPath = path.isEmpty() ? key : path + "." + key;
            if (value instanceof List<?>) {
                section.listAt(key).forEach(item -> collectPaths(keyPath, item, paths));
            } else if (section.textAt(key).isPresent()) {

                // A container's environment variable has the form {name: ..., value: ...}, so its "name" field, not the
                // key, shows whether the value is a secret.
                boolean isSecretVariable = key.equals("value")
                        && section.textAt("name")
                                .filter(name -> SECRET_KEY.matcher(name).matches())
                                .isPresent();
                if ((isSecretKey(key) && value instanceof String) || isSecretVariable) {
                    paths.add(keyPath);
                }
            } else {
                collectPaths(keyPath, section.childAt(key), paths);
            }
        });
    }
}
