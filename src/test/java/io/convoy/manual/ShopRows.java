package io.convoy.manual;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** The rows that the Python client has read. A comparison returns only the first differences, because there are thousands of rows. */
record ShopRows(Set<String> rows) {

    private static final int LISTED_DIFFERENCES = 5;

    /** The rows go through a file, so that the client's error output cannot mix with them. */
    static ShopRows read(OperatorShell shell, String arguments) {
        shell.run(ShopClients.SHOP_SCRIPT + arguments + " > \"$TEST_ROOT/rows\"");
        Set<String> rows = new HashSet<>();
        shell.run("cat \"$TEST_ROOT/rows\"").lines().forEach(row -> assertThat(rows.add(row))
                .as("%s is returned only once by: %s", row, arguments)
                .isTrue());
        return new ShopRows(rows);
    }

    static ShopRows withIds(Collection<String> ids) {
        return new ShopRows(ids.stream().map(id -> id + "=item of " + id).collect(Collectors.toSet()));
    }

    List<String> findAbsentFrom(ShopRows other) {
        return rows.stream()
                .filter(row -> !other.rows.contains(row))
                .limit(LISTED_DIFFERENCES)
                .toList();
    }
}
