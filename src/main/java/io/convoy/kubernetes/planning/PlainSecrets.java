package io.convoy.kubernetes.planning;

import io.convoy.kubernetes.model.Resource;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Finds plain-text secrets in a Kubernetes resource, judging by the names of their keys. */
final class PlainSecrets {

    private static final Pattern KEY = Pattern.compile("(?i).*(password|passwd|secretkey|authparams|token)$");
    private static final Pattern HARMLESS = Pattern.compile("(?i).*(num_tokens|initial_token|serviceAccountToken)$");

    private PlainSecrets() {}

    /** Returns the dotted paths of the secrets, never their values. */
    static List<String> in(Resource resource) {
        List<String> found = new ArrayList<>();
        collect("", resource, found);
        return found;
    }

    private static void collect(String path, Resource part, List<String> found) {
        part.tree().forEach((key, value) -> {
            String place = path.isEmpty() ? key : path + "." + key;
            if (value instanceof List<?>) {
                part.list(key).forEach(item -> collect(place, item, found));
            } else if (part.text(key).isPresent()) {
                boolean named =
                        KEY.matcher(key).matches() && !HARMLESS.matcher(key).matches();
                // An environment variable keeps its name in a sibling field of its value.
                boolean variable = key.equals("value")
                        && part.text("name")
                                .filter(name -> KEY.matcher(name).matches())
                                .isPresent();
                if ((named && value instanceof String) || variable) {
                    found.add(place);
                }
            } else {
                collect(place, part.at(key), found);
            }
        });
    }
}
