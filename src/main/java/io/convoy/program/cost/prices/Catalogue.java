package io.convoy.program.cost.prices;

import io.convoy.inventory.importer.syntax.ProblemCollector;
import io.convoy.inventory.importer.table.RecordEntry;
import io.convoy.inventory.importer.table.RecordField;
import io.convoy.inventory.importer.table.RecordTable;
import io.convoy.inventory.model.ValueSyntax;
import java.time.LocalDate;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The machine types that Convoy knows. A type has the same hardware in all regions of its provider, but a price in
 * each.
 */
public final class Catalogue {
    static final RecordTable FORMAT = new RecordTable(
            "machine types",
            RecordField.required("provider", "cloud provider", "cloud", "vendor"),
            RecordField.required("region", "region code", "location"),
            RecordField.required(
                    "type", "instance type", "machine type", "node size", "vm size", "api name", "instance"),
            RecordField.optional("arch", "architecture", "cpu architecture"),
            RecordField.required("vcpu", "vcpu count", "cpus", "cpu", "cores"),
            RecordField.required("memory_gib", "ram gib", "memory gb", "ram gb", "memory", "ram"),
            RecordField.optional(
                    "local_nvme_gb",
                    "local ssd gb",
                    "local disk gb",
                    "local storage gb",
                    "instance storage gb",
                    "nvme gb"),
            RecordField.optional("network_baseline_mbps", "network mbps", "bandwidth mbps"),
            RecordField.optional("network_max_egress_mbps", "egress mbps"),
            RecordField.required(
                    "on_demand_usd_per_hour",
                    "usd per hour",
                    "usd/hour",
                    "price usd per hour",
                    "price per hour",
                    "hourly price",
                    "hourly cost"),
            RecordField.optional("price_date", "as of", "price as of"),
            RecordField.optional("source"));

    private final Map<Location, Map<String, MachineType>> byLocation = new HashMap<>();
    private final Map<String, Map<String, MachineType>> byProvider = new HashMap<>();

    private Catalogue() {}

    /** Parses the stored table. */
    public static Catalogue parse(String text) {
        return PriceTable.CATALOGUE.parseStored(text, Catalogue::bind);
    }

    static Catalogue bind(List<RecordEntry> rows, ProblemCollector problems) {
        Catalogue catalogue = new Catalogue();
        rows.forEach(row -> readType(row).ifPresent(type -> catalogue.add(type, row)));
        problems.throwIfAny();
        return catalogue;
    }

    private void add(MachineType type, RecordEntry row) {
        if (byLocation
                        .computeIfAbsent(type.location(), location -> new TreeMap<>())
                        .putIfAbsent(type.name(), type)
                != null) {
            row.addProblem("type", type.name() + " is listed twice for " + type.location() + ": remove one row");
        }
        byProvider
                .computeIfAbsent(type.location().provider(), provider -> new TreeMap<>())
                .putIfAbsent(type.name(), type);
    }

    private static Optional<MachineType> readType(RecordEntry row) {
        Optional<String> provider = row.require("provider", Catalogue::parseName);
        Optional<String> region = row.require("region", Catalogue::parseName);
        Optional<String> name = row.require("type", ValueSyntax::requireIdentifier);
        Optional<Double> vcpus = row.require("vcpu", text -> requirePositive(row.parseNumber(text)));
        Optional<Double> memory = row.require("memory_gib", text -> requirePositive(row.parseNumber(text)));
        Optional<Double> disk = row.find("local_nvme_gb", row::parseNumber).filter(size -> size > 0);
        Optional<Double> baseline = row.find("network_baseline_mbps", text -> requirePositive(row.parseNumber(text)));
        Optional<Double> egress = row.find("network_max_egress_mbps", text -> requirePositive(row.parseNumber(text)));
        Optional<Double> price = row.find("on_demand_usd_per_hour", text -> requirePositive(row.parseDollars(text)));
        Optional<LocalDate> date = row.find("price_date", row::parseDate);
        if (Stream.of(provider, region, name, vcpus, memory).anyMatch(Optional::isEmpty)) {
            return Optional.empty();
        }
        return Optional.of(new MachineType(
                new Location(provider.orElseThrow(), region.orElseThrow()),
                name.orElseThrow(),
                row.find("arch", Catalogue::parseName),
                vcpus.orElseThrow(),
                memory.orElseThrow(),
                disk,
                baseline.or(() -> egress),
                price,
                date));
    }

    private static String parseName(String text) {
        return ValueSyntax.requireIdentifier(text.toLowerCase(Locale.ROOT));
    }

    private static double requirePositive(double number) {
        if (number == 0) {
            throw new IllegalArgumentException(
                    "This must be more than zero. Leave the cell empty if the value is unknown");
        }
        return number;
    }

    /** Returns each row as {@code provider/region/type} in lower case. */
    public Stream<String> listPlaces() {
        return byLocation.values().stream()
                .flatMap(types -> types.values().stream())
                .map(type -> type.location() + "/" + type.name().toLowerCase(Locale.ROOT));
    }

    /**
     * Finds a machine type in the given region, or else in another region of the same provider. In the second case the
     * hardware is the same but the price does not apply, so check the result's location before using its price.
     */
    public Optional<MachineType> findType(Location location, String name) {
        return Optional.ofNullable(byLocation.getOrDefault(location, Map.of()).get(name))
                .or(() -> Optional.ofNullable(
                        byProvider.getOrDefault(location.provider(), Map.of()).get(name)));
    }

    /**
     * Lists the region's types. If the catalogue lacks the region, this lists the types of the provider's other
     * regions.
     */
    public Collection<MachineType> listTypes(Location location) {
        return List.copyOf(byLocation
                .getOrDefault(location, byProvider.getOrDefault(location.provider(), Map.of()))
                .values());
    }

    public boolean hasLocation(Location location) {
        return byLocation.containsKey(location);
    }

    public int size() {
        return byLocation.values().stream().mapToInt(Map::size).sum();
    }

    public Optional<LocalDate> findOldestPriceDate() {
        return byLocation.values().stream()
                .flatMap(types -> types.values().stream())
                .flatMap(type -> type.priceDate().stream())
                .min(Comparator.naturalOrder());
    }
}
