package io.convoy.inventory.gathering;

import io.convoy.inventory.file.NearestWord;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** What sources say of clusters and nodes, called as the columns of a table are; every other column is a label. */
public enum Column {
    CLUSTER("clustername", ""),
    KIND("", "type technology software"),
    VERSION,
    ENVIRONMENT("", "env stage landscape lifecycle"),
    TIER,
    TEAM("", "owner ownerteam ownedby"),
    CONTACT("", "email mail owneremail teamemail contactemail"),
    DATACENTER("datacentre dc dcname", ""),
    PROVIDER("cloudprovider cloud", "csp"),
    REGION,
    RACK("az zone availabilityzone rackid", ""),
    NODES("numberofnodes nodecount numberofbrokers brokercount noofnodes numnodes", "count brokers"),
    NODE_SIZE("instancetype machinetype vmsize", ""),
    DATA_SIZE("", "size storage storageused diskused diskusage usedspace volume"),
    /** The name of one node: the table has a row for each. */
    HOST("hostname node nodename server servername", ""),
    ADDRESS("ip ipaddress ipv4 privateip privateipaddress privateaddress hostip", ""),
    /** The data on one node. */
    LOAD("nodedatasize", ""),
    CONTACT_POINTS("bootstrapservers", ""),
    /** Who keeps the metadata of a Kafka cluster. */
    METADATA("metadatamode", ""),
    ZOOKEEPER("zookeeperservers zookeeperconnect", ""),
    CHROOT;

    /** Without these a table describes no cluster. */
    public static final List<Column> REQUIRED = List.of(CLUSTER, KIND, VERSION, DATACENTER, PROVIDER, REGION, NODES);

    /** Those that a label may be a slip of: without them a table is a table all the same, and nobody would notice. */
    private static final List<Column> MISSED = List.of(ENVIRONMENT, TIER, TEAM, CONTACT, RACK, NODE_SIZE, DATA_SIZE);

    private static final int LONGEST = 64;

    /** What they are variables and tags of. */
    private static final Pattern PREFIX = Pattern.compile("(?i)^((ec2|tags?|cassandra|kafka|broker|node)[ _.-]*)+");

    /** In which a column counts, as in {@code Size (TB)} and {@code size_gb}. */
    private static final Pattern UNIT = Pattern.compile("(?i)\\([^()]*\\)|[ _-]?[kmgtp]i?b$");

    private static final Map<String, Column> BY_LETTERS = byLetters();

    private final String same;
    private final String similar;

    Column() {
        this("", "");
    }

    /**
     * A column with more than one name.
     *
     * @param same words that mean it in every table
     * @param similar words that may mean it, and may mean something else: whoever writes one is asked
     */
    Column(String same, String similar) {
        this.same = same;
        this.similar = similar;
    }

    /** Recognises {@code node_size}, {@code Node Size} and {@code NodeSize}. */
    public static Optional<Column> of(String header) {
        return Optional.ofNullable(BY_LETTERS.get(letters(header)));
    }

    /**
     * The same for the names of variables and tags, which have one reader only: there {@code env} is the environment, and {@code
     * kafka_version} a version.
     */
    public static Optional<Column> near(String name) {
        return nearly(name).or(() -> nearly(PREFIX.matcher(name).replaceFirst("")));
    }

    private static Optional<Column> nearly(String name) {
        String letters = letters(name);
        return of(name).or(() -> Arrays.stream(values())
                .filter(column -> isAmong(column.similar, letters))
                .findFirst());
    }

    /** The column that is probably meant, of those that the table does not have. */
    public static Optional<Column> meantBy(String header, Set<Column> present) {
        return MISSED.stream()
                .filter(column -> !present.contains(column) && column.isMeantBy(header))
                .findFirst();
    }

    /** Tells whether the header is another word that may stand for this column, as opposed to a typing error. */
    public boolean hasSynonym(String header) {
        return isAmong(similar, letters(header));
    }

    public boolean isMeantBy(String header) {
        if (header.length() > LONGEST) {
            return false;
        }
        String letters = letters(UNIT.matcher(header).replaceFirst(""));
        String own = letters(name());
        return isAmong(similar, letters) || NearestWord.distance(own, letters) <= (own.length() > 5 ? 2 : 1);
    }

    private static Map<String, Column> byLetters() {
        Map<String, Column> columns = new HashMap<>();
        for (Column column : values()) {
            columns.put(letters(column.name()), column);
            for (String word : List.of(column.same.split(" "))) {
                columns.put(word, column);
            }
        }
        columns.remove("");
        return columns;
    }

    private static boolean isAmong(String words, String word) {
        return !word.isEmpty() && List.of(words.split(" ")).contains(word);
    }

    public String header() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** ServiceNow begins the names of its users' own columns with {@code u_}. */
    private static String letters(String text) {
        return text.toLowerCase(Locale.ROOT).replaceFirst("^u_", "").replaceAll("[^\\p{L}\\p{M}\\p{N}()%$]", "");
    }
}
