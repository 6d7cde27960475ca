package io.convoy.inventory.importer.values;

import io.convoy.inventory.importer.merge.Column;
import io.convoy.inventory.importer.merge.FactRow;
import io.convoy.inventory.targets.PublicRegions;
import java.util.Locale;
import java.util.regex.Pattern;

/** Parses the names of cloud providers, regions and zones, as spelled by the providers' own tools. */
public final class Regions {

    private static final Pattern AWS_REGION = PublicRegions.AWS;
    private static final Pattern AWS_ZONE = Pattern.compile("(" + AWS_REGION.pattern() + ")[a-z]");
    private static final Pattern GCP_REGION = PublicRegions.GCP;
    private static final Pattern GCP_ZONE = Pattern.compile("(" + GCP_REGION.pattern() + ")-[a-z]");

    private Regions() {}

    public static boolean isAwsZone(String text) {
        return AWS_ZONE.matcher(text).matches();
    }

    /** Converts a region such as {@code US_EAST_1} to the inventory's spelling, {@code us-east-1}. */
    public static String normalizeRegion(String text) {
        return text.toLowerCase(Locale.ROOT).replace('_', '-').replace(" ", "");
    }

    /**
     * Converts a provider such as {@code AWS_VPC} or {@code AZURE_AZ} to the inventory's spelling, {@code aws} or
     * {@code azure}.
     */
    public static String normalizeProvider(String text) {
        return text.toLowerCase(Locale.ROOT).replaceFirst("[_-].*", "");
    }

    /**
     * Sets the row's provider and region if the name of a datacenter or zone is that of an AWS or Google Cloud region
     * or zone.
     */
    public static void inferProviderAndRegion(String name, FactRow row) {
        String lowerCaseName = name.toLowerCase(Locale.ROOT);
        if (AWS_REGION.matcher(lowerCaseName).matches()
                || AWS_ZONE.matcher(lowerCaseName).matches()) {
            row.with(Column.PROVIDER, "aws")
                    .with(Column.REGION, AWS_ZONE.matcher(lowerCaseName).replaceFirst("$1"));
        } else if (GCP_REGION.matcher(lowerCaseName).matches()
                || GCP_ZONE.matcher(lowerCaseName).matches()) {
            row.with(Column.PROVIDER, "gcp")
                    .with(Column.REGION, GCP_ZONE.matcher(lowerCaseName).replaceFirst("$1"));
        }
    }
}
