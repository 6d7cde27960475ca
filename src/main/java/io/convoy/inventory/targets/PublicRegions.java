package io.convoy.inventory.targets;

import java.util.Map;
import java.util.regex.Pattern;

/** Knows how the public clouds spell their regions. It has no list, so that new regions need no release. */
public final class PublicRegions {

    public static final Pattern AWS =
            Pattern.compile("(?:us|eu|ap|sa|ca|me|af|il|mx|cn)(?:-gov)?-(?:north|south|east|west|central){1,2}-\\d");
    public static final Pattern GCP = Pattern.compile(
            "(?:us|europe|asia|australia|northamerica|southamerica|africa|me)-(?:north|south|east|west|central){1,2}\\d{1,2}");
    private static final Pattern AZURE = Pattern.compile("[a-z]*(?:north|south|east|west|central|gov)[a-z]*\\d?");
    private static final Map<String, Pattern> BY_PROVIDER = Map.of("aws", AWS, "gcp", GCP, "azure", AZURE);

    private PublicRegions() {}

    /** Returns whether the provider is a public cloud whose regions are not spelled like this one. */
    public static boolean isForeign(String provider, String region) {
        Pattern spelling = BY_PROVIDER.get(provider);
        return spelling != null && !spelling.matcher(region).matches();
    }
}
