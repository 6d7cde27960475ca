#!/bin/sh
# with-permit.sh CLUSTER COMMAND...
permits="${CONVOY_URL:-http://127.0.0.1:8080}/api/v1/clusters/$1/schema-permits"
shift
convoy() { curl -fsS ${CONVOY_TOKEN:+-H "Authorization: Bearer $CONVOY_TOKEN"} "$@"; }

permit=$(convoy -H 'Content-Type: application/json' -d '{"ttl": "5m", "purpose": "drop old tables"}' "$permits" |
    sed 's/.*"id":"\([^"]*\)".*/\1/')
[ -n "$permit" ] || exit 75
timeout 290 "$@"
result=$?
convoy -X DELETE "$permits/$permit"
exit $result
