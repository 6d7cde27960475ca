package io.convoy.engine.k8ssandra.model;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Finds plain-text secrets in a Kubernetes resource, judging by the names of their keys. */
public final class PlainTextSecretFinder {

    private static final Pattern SECRET_KEY = Pattern.compile("(?i).*(password|passwd|secretkey|authparams|token)$");
    private static final Pattern HARMLESS_KEY =
            Pattern.compile("(?i).*(num_tokens|initial_token|serviceAccountToken)$");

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
