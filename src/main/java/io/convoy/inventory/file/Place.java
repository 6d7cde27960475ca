package io.convoy.inventory.file;

import io.convoy.base.Problem;
import org.jspecify.annotations.Nullable;

/**
 * A location in an imported file. Its JSON pointer is built only on demand.
 *
 * @param token the last segment of the JSON pointer; for a root, the file's name, which is empty if the import has only
 *     one file
 */
public record Place(int line, int column, @Nullable Place parent, String token) {

    public static Place root(int line, int column) {
        return new Place(line, column, null, "");
    }

    public Place child(int childLine, int childColumn, String childToken) {
        return new Place(childLine, childColumn, this, childToken);
    }

    /** Returns a child at the same line and column, for a value that has a name but no text of its own in the file. */
    public Place child(String childToken) {
        return child(line, column, childToken);
    }

    /** Returns the name of the file; empty if the import has only one file. */
    public String file() {
        Place place = this;
        while (place.parent != null) {
            place = place.parent;
        }
        return place.token;
    }

    /** Describes the location for messages, as {@code line 4} or {@code line 4 of hosts.csv}. */
    public String spot() {
        String file = file();
        return "line " + line + (file.isEmpty() ? "" : " of " + file);
    }

    String pointer() {
        return parent == null
                ? ""
                : parent.pointer() + "/" + token.replace("~", "~0").replace("/", "~1");
    }

    Problem problem(String message) {
        String file = file();
        return new Problem(line, column, pointer(), file.isEmpty() ? message : file + ": " + message);
    }
}
