"""Runs scim2-tester against the SCIM service at a URL, and prints each result that is not a success."""

import sys
from collections import Counter

from httpx2 import Client
from scim2_client.engines.httpx2 import SyncSCIMClient
from scim2_tester import Status, check_server

with Client(base_url=sys.argv[1], headers={"Authorization": f"Bearer {sys.argv[2]}"}, timeout=60) as http:
    results = check_server(SyncSCIMClient(http), seed=1)

problems = [result for result in results if result.status != Status.SUCCESS]
for problem in problems:
    print(problem.status.name, problem.title, problem.reason)
print(dict(Counter(result.status.name for result in results)))
sys.exit(1 if problems or not results else 0)
