"""Does a customer's job with the package "convoy" that openapi-python-client has generated: URL CLUSTER."""

import io
import sys
from concurrent.futures import ThreadPoolExecutor
from datetime import UTC, datetime, timedelta

from convoy import Client, models
from convoy.api.for_automation import delete_api_v1_clusters_name_schema_permits_id as return_permit
from convoy.api.for_automation import get_api_v1_clusters_name_schema_permits as list_permits
from convoy.api.for_automation import get_api_v1_clusters_name_status as get_status
from convoy.api.for_automation import post_api_v1_clusters_name_schema_permits as take_permit
from convoy.api.for_automation import put_api_v1_clusters_name_schema_freeze as freeze_schema
from convoy.api.for_automation import put_api_v1_clusters_name_schema_permits_id as renew_permit
from convoy.api.inventory import post_api_v1_inventory_imports as import_file
from convoy.types import File


def use_permit(client: Client, cluster: str) -> None:
    permit = take_permit.sync(cluster, client=client, body=models.PermitRequest(ttl="PT10M", purpose="drop tables"))
    assert isinstance(permit, models.PermitBody), permit
    renewed = renew_permit.sync(cluster, permit.id, client=client, body=models.PermitRequest(ttl="PT20M"))
    assert renewed.expires_at > permit.expires_at, renewed
    assert return_permit.sync_detailed(cluster, permit.id, client=client).status_code == 204
    assert list_permits.sync(cluster, client=client).items == []


def wait_for_freeze(client: Client, cluster: str, status: models.ClusterStatusBody) -> None:
    while status.schema_changes.allowed:
        changed = get_status.sync(cluster, client=client, since=str(status.version), wait="PT2M")
        assert changed.version > status.version, changed
        status = changed


def poll(client: Client, cluster: str) -> None:
    status = get_status.sync(cluster, client=client)
    assert status.schema_changes.allowed, status
    assert "old-1" in [node.name for node in status.nodes], status
    with ThreadPoolExecutor() as pool:
        waiting = pool.submit(wait_for_freeze, client, cluster, status)
        request = models.SchemaFreezeRequest(reason="maintenance", until=datetime.now(UTC) + timedelta(hours=1))
        freeze = freeze_schema.sync(cluster, client=client, body=request)
        assert isinstance(freeze, models.SchemaFreezeBody), freeze
        waiting.result()
    refusal = take_permit.sync(cluster, client=client, body=models.PermitRequest(ttl="PT10M", purpose="too late"))
    assert refusal.status == 423, refusal


def import_table(client: Client, name: str) -> None:
    table = f"cluster,kind,version,provider,region,nodes\n{name},kafka,3.9.1,aws,us-east-1,3\n"
    result = import_file.sync(client=client, fleet=name, body=File(payload=io.BytesIO(table.encode())))
    assert result.added == [name], result


def main(url: str, cluster: str) -> None:
    with Client(base_url=url, raise_on_unexpected_status=True, httpx_args={"trust_env": False}) as client:
        use_permit(client, cluster)
        poll(client, cluster)
        import_table(client, cluster + "-imported")


if __name__ == "__main__":
    main(*sys.argv[1:])
