package io.convoy.compatibility;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** Starts a server on each fixture before the latest. For each change, {@link StoredFormatsTest} opens them without a server. */
@Tag("release")
@ParameterizedClass
@MethodSource("releases")
class EarlierReleasesUpgradeIT extends ReleaseUpgrade {

    EarlierReleasesUpgradeIT(Release release) {
        super(release);
    }

    static List<Release> releases() throws IOException {
        Release latest = Release.latest();
        return Release.all().stream().filter(release -> !release.equals(latest)).toList();
    }
}
