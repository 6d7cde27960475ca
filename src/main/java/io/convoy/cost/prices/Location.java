package io.convoy.cost.prices;

import io.convoy.inventory.model.Datacenter;

/** A provider's region. */
public record Location(String provider, String region) {
    public static Location of(Datacenter datacenter) {
        return new Location(datacenter.provider(), datacenter.region());
    }

    @Override
    public String toString() {
        return provider + "/" + region;
    }
}
