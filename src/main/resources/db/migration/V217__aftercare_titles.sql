-- Earlier titles stated an item's goal as a fact, also while it was open.
update aftercare_item
set title = renamed.task
from (values
    ('Monitoring covers the new nodes', 'Monitoring of the new nodes'),
    ('No node lists an old seed', 'Removal of the old seeds'),
    ('Convoy''s superuser is dropped', 'Removal of Convoy''s superuser'),
    ('The node template is ready for further nodes', 'Update of the node template'),
    ('Helm or a GitOps tool manages the K8ssandraCluster', 'Handover of the K8ssandraCluster to Helm or a GitOps tool'),
    ('The old ZooKeeper path is deleted', 'Deletion of the old ZooKeeper path'),
    ('The old machines and volumes are released', 'Release of the old machines and volumes'),
    ('No DNS name leads to an old node', 'Cleanup of the old DNS names'),
    ('The source''s owner has retired what has moved', 'Retirement of what has moved from the source'),
    ('The old operators are uninstalled', 'Removal of the old operators'),
    ('The old data is deleted', 'Deletion of the old data')
) as renamed (goal, task)
where title = renamed.goal;
