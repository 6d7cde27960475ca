package io.convoy.inventory.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.inventory.importer.binding.TestFiles;
import io.convoy.inventory.importer.syntax.ImportFormat;
import io.convoy.inventory.model.Cluster;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DecidingValuesTest {

    @ParameterizedTest
    @CsvSource({
        "Contoso Ltd,contoso ltd,1",
        "Contoso Ltd.,Contoso,1",
        "Fabrikam,Fabirkam,1",
        "Contoso,Contoso,0",
        "customer-a,customer-b,0",
        "tenant11,tenant12,0"
    })
    void twoSpellingsOfACustomerAreQuestioned(String stored, String imported, int questions) {
        assertThat(DecidingValues.listNearDuplicates(read(imported), read(stored)))
                .hasSize(questions);
    }

    private static List<Cluster> read(String customer) {
        return TestFiles.parseFleet(
                        "cluster,kind,version,provider,region,nodes,customer\nbus,kafka,3.9.2,aws,r,3," + customer,
                        ImportFormat.CSV)
                .clusters();
    }
}
