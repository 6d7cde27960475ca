package io.convoy.lab.software;

import io.convoy.lab.files.LabException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The major and minor number of a server's version, by which the lab decides how to configure and start it. */
public record ReleaseNumber(int major, int minor) {

    private static final Pattern MAJOR_AND_MINOR = Pattern.compile("(\\d{1,4})\\.(\\d{1,4})");

    /** Parses a version such as {@code 3.9.2}. */
    public static ReleaseNumber of(String version) {
        Matcher numbers = MAJOR_AND_MINOR.matcher(version);
        if (!numbers.lookingAt()) {
            throw new LabException("'" + version + "' is not a version such as 3.9.2");
        }
        return new ReleaseNumber(Integer.parseInt(numbers.group(1)), Integer.parseInt(numbers.group(2)));
    }

    public boolean isBefore(int otherMajor, int otherMinor) {
        return major < otherMajor || (major == otherMajor && minor < otherMinor);
    }
}
