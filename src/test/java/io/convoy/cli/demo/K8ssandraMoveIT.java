package io.convoy.cli.demo;

import java.io.IOException;
import org.junit.jupiter.api.Tag;

@Tag("kubernetes")
@Tag("release")
class K8ssandraMoveIT extends K8ssandraMove {

    K8ssandraMoveIT() throws IOException {
        super(ShopRig.inventory(), WEST);
    }
}
