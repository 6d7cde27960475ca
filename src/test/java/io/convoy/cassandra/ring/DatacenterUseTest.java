package io.convoy.cassandra.ring;

import static io.convoy.cassandra.model.TestClusters.keyspace;
import static io.convoy.cassandra.model.TestClusters.perDatacenter;
import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.cassandra.model.Keyspace;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DatacenterUseTest {

    @ParameterizedTest
    @CsvSource({
        "shop,false,true",
        "shop,true,true",
        "system_auth,false,false",
        "system_auth,true,false",
        "reaper_db,false,true",
        "reaper_db,true,false"
    })
    void onlyWhatCannotLeaveBeforeTheNodesMayStayInTheirDatacenter(String name, boolean isOperated, boolean needs) {
        List<Keyspace> keyspaces = List.of(keyspace(name, perDatacenter("dc_old", 3, "dc_new", 3)));

        assertThat(DatacenterUse.needed(keyspaces, "dc_old", isOperated).contains(name))
                .isEqualTo(needs);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void whatHasNoCopyElsewhereAlwaysNeedsIt(boolean isOperated) {
        List<Keyspace> keyspaces = List.of(
                keyspace("system_auth", perDatacenter("dc_old", 3)), keyspace("shop", perDatacenter("dc_new", 3)));

        assertThat(DatacenterUse.needed(keyspaces, "dc_old", isOperated))
                .contains("system_auth")
                .doesNotContain("shop");
    }
}
