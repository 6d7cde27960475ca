package io.convoy.inventory.binding;

import io.convoy.base.ByteSize;
import io.convoy.base.SecretReference;
import io.convoy.inventory.file.Item;
import io.convoy.inventory.file.Item.Scalar;
import io.convoy.inventory.file.Numbers;
import io.convoy.inventory.file.Problems;
import io.convoy.inventory.model.Access;
import io.convoy.inventory.model.Counted;
import io.convoy.inventory.model.Endpoint;
import io.convoy.inventory.model.Kind;
import io.convoy.inventory.model.Provisioning;
import io.convoy.inventory.model.Quoted;
import io.convoy.inventory.model.Target;
import io.convoy.inventory.model.Target.Clients;
import io.convoy.inventory.model.Target.Cutover;
import io.convoy.inventory.model.Target.KeyspaceWish;
import io.convoy.inventory.model.Target.TargetDatacenter;
import io.convoy.inventory.model.Target.Webhook;
import io.convoy.inventory.model.Words;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Binds the {@code target} section of a cluster, which describes its migration. */
final class TargetBinder {

    private static final List<String> KEYS = List.of(
            "strategy",
            "datacenters",
            "cutover",
            "throttle",
            "canaryTopic",
            "zookeeperServers",
            "access",
            "orderMatters",
            "consumersReadBoth",
            "clientsReachBoth",
            "prefixedTopics",
            "mirrorWorkers",
            "clientsQuiet",
            "keyspaces",
            "provisioner",
            "version",
            "settings",
            "waivers");
    private static final Pattern PERCENT = Pattern.compile("(\\d{1,3}) ?%");
    private static final Pattern TOPIC = Pattern.compile("[A-Za-z0-9._-]{1,249}");
    private static final List<String> KEYSPACE_KEYS = List.of("name", "replicas", "compare", "first");
    private static final List<String> WAIVER_KEYS = List.of("name", "reason");
    private static final Pattern WAIVED_NAME = Pattern.compile("(client|group|table|transactions):.+");
    private static final List<String> CUTOVER_KEYS = List.of("webhook", "secret");

    /** The minimum for {@code clientsQuiet}. Brokers report a client for about this long after its last request. */
    private static final Duration SHORTEST_QUIET = Duration.ofSeconds(10);

    private final Problems problems;
    private final DatacenterBinder datacenters;

    TargetBinder(Problems problems, DatacenterBinder datacenters) {
        this.problems = problems;
        this.datacenters = datacenters;
    }

    Optional<Target> bind(Item item, Optional<Kind> kind) {
        return Fields.of(item, problems, KEYS).flatMap(target -> {
            Optional<String> strategy = strategy(target, kind);
            List<TargetDatacenter> planned = datacenters.planned(target.list("datacenters"));
            Optional<Cutover> cutover = target.item("cutover").flatMap(this::cutover);
            Optional<ByteSize> throttle = target.optional("throttle", TargetBinder::throttle);
            Optional<String> canaryTopic = target.optional("canaryTopic", text -> topic(text, kind));
            List<Endpoint> zookeeperServers = new AccessBinder(problems).endpoints(target, "zookeeperServers");
            Optional<Access> access = target.item("access").flatMap(it -> access(it, kind));
            Clients clients = clients(target, kind);
            List<KeyspaceWish> keyspaces = keyspaces(target, kind);
            Optional<Integer> workers = target.optional("mirrorWorkers", text -> workers(text, planned, kind));
            Provisioning provisioning = new ProvisioningBinder(problems).bind(target, kind);
            Map<String, String> waivers = waivers(target);
            return strategy.map(given -> new Target(
                    given,
                    planned,
                    cutover,
                    throttle,
                    canaryTopic,
                    zookeeperServers,
                    access,
                    clients,
                    keyspaces,
                    workers,
                    provisioning,
                    waivers));
        });
    }

    /** Binds the strategy. It is optional for Kafka, where Convoy proposes one of several strategies. */
    private static Optional<String> strategy(Fields target, Optional<Kind> kind) {
        return kind.equals(Optional.of(Kind.KAFKA)) && !target.has("strategy")
                ? Optional.of(Target.PROPOSED_KAFKA)
                : target.required("strategy", text -> strategy(text, kind));
    }

    /**
     * Binds {@code target.access}. All nodes of a Cassandra cluster are reached in the same way, so a Cassandra target
     * may have its own access only if it names a Kubernetes cluster.
     */
    private Optional<Access> access(Item item, Optional<Kind> kind) {
        Optional<Access> access = new AccessBinder(problems).bind(item, kind);
        if (kind.isPresent()
                && kind.get() != Kind.KAFKA
                && access.filter(way -> way.kubernetes().isEmpty()).isPresent()) {
            problems.add(
                    item.place(),
                    "An access of the target is for kafka clusters, and for cassandra clusters that move to another"
                            + " Kubernetes cluster ('kubernetes: {…}'): remove it");
            return Optional.empty();
        }
        return access;
    }

    private static Clients clients(Fields target, Optional<Kind> kind) {
        return new Clients(
                fact(target, "orderMatters", kind),
                fact(target, "consumersReadBoth", kind),
                fact(target, "clientsReachBoth", kind),
                fact(target, "prefixedTopics", kind),
                target.optional("clientsQuiet", text -> Words.duration(text, SHORTEST_QUIET)));
    }

    private static Optional<Boolean> fact(Fields target, String key, Optional<Kind> kind) {
        return target.optional(key, text -> {
            refuseUnlessKafka("'" + key + "'", kind);
            return Words.yesOrNo(text);
        });
    }

    private static void refuseUnlessKafka(String what, Optional<Kind> kind) {
        if (kind.isPresent() && kind.get() != Kind.KAFKA) {
            throw new IllegalArgumentException(what + " is for kafka clusters, and this one is of kind "
                    + kind.get().word());
        }
    }

    private Map<String, String> waivers(Fields target) {
        Map<String, String> reasons = new TreeMap<>();
        for (Item item : target.list("waivers")) {
            Fields.of(item, problems, WAIVER_KEYS).ifPresent(waiver -> {
                Optional<String> reason = waiver.required("reason", text -> text);
                waiver.required("name", name -> waivedName(name, reasons.keySet()))
                        .ifPresent(name -> reasons.put(name, reason.orElse("")));
            });
        }
        return reasons;
    }

    private static String waivedName(String name, Set<String> earlier) {
        if (!WAIVED_NAME.matcher(name).matches()) {
            throw new IllegalArgumentException(
                    Quoted.of(name)
                            + " cannot be waived: write client:NAME, group:NAME, table:KEYSPACE.TABLE or transactions:KEYSPACE");
        }
        if (earlier.contains(name)) {
            throw new IllegalArgumentException(Quoted.of(name) + " is waived twice: remove one");
        }
        return name;
    }

    private static int workers(String text, List<TargetDatacenter> planned, Optional<Kind> kind) {
        refuseUnlessKafka("'mirrorWorkers'", kind);
        int workers = Numbers.nodes(text);
        int brokers =
                planned.stream().mapToInt(each -> each.datacenter().nodeCount()).sum();
        if (workers > brokers) {
            throw new IllegalArgumentException("Each worker runs beside a new broker, and the target has "
                    + Counted.of(brokers, "broker") + ": name fewer workers, or more brokers");
        }
        return workers;
    }

    private static String topic(String text, Optional<Kind> kind) {
        refuseUnlessKafka("A canary", kind);
        if (!TOPIC.matcher(text).matches() || text.startsWith("__")) {
            throw new IllegalArgumentException(Quoted.of(text)
                    + " cannot be used: name a topic of your own with letters, digits, '.', '_' and '-'");
        }
        return text;
    }

    private List<KeyspaceWish> keyspaces(Fields target, Optional<Kind> kind) {
        List<Item> items = target.list("keyspaces");
        if (!items.isEmpty() && kind.equals(Optional.of(Kind.KAFKA))) {
            problems.add(items.get(0).place(), "'keyspaces' is for cassandra clusters: remove it");
            return List.of();
        }
        return items.stream()
                .flatMap(item -> Fields.of(item, problems, KEYSPACE_KEYS).stream())
                .flatMap(wish -> wish(wish).stream())
                .toList();
    }

    private static Optional<KeyspaceWish> wish(Fields wish) {
        Optional<Integer> replicas = wish.optional("replicas", Numbers::nodes);
        Optional<Integer> percent = wish.optional("compare", TargetBinder::percent);
        boolean first = wish.optional("first", Words::yesOrNo).orElse(false);
        return wish.required("name", name -> new KeyspaceWish(name, replicas, percent, first));
    }

    private static int percent(String text) {
        Matcher percent = PERCENT.matcher(text.strip());
        if (!percent.matches()) {
            throw new IllegalArgumentException("Write how much is compared as in '10%'");
        }
        return Integer.parseInt(percent.group(1));
    }

    private static ByteSize throttle(String text) {
        ByteSize aSecond = ByteSize.parse(text);
        if (aSecond.bytes() == 0) {
            throw new IllegalArgumentException(
                    "With a throttle of 0B nothing would be copied: leave it out for no limit");
        }
        return aSecond;
    }

    private static String strategy(String text, Optional<Kind> kind) {
        for (Kind other : Kind.values()) {
            if (kind.isPresent() && other != kind.get() && text.startsWith(other.word() + "-")) {
                throw new IllegalArgumentException("Strategy " + Quoted.of(text) + " is for " + other.word()
                        + " clusters, and this one is of kind " + kind.get().word());
            }
        }
        return Words.word(text);
    }

    private Optional<Cutover> cutover(Item item) {
        if (!(item instanceof Scalar scalar)) {
            return Fields.of(item, problems, CUTOVER_KEYS)
                    .flatMap(TargetBinder::webhook)
                    .map(webhook -> new Cutover(Optional.of(webhook)));
        }
        if (!scalar.text().strip().equals("gate")) {
            problems.add(item.place(), "A cutover is 'gate', or {webhook: env:NAME} with a reference to its URL");
        }
        return Optional.of(Cutover.GATE);
    }

    private static Optional<Webhook> webhook(Fields cutover) {
        Optional<SecretReference> secret = cutover.optional("secret", SecretReference::new);
        return cutover.required("webhook", SecretReference::new).map(url -> new Webhook(url, secret));
    }
}
