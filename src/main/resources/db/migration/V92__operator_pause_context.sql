-- context: the kubeconfig context of the operator's data plane; null for the control plane.
-- data_plane_mode: true if the pause switches k8ssandra-operator to data-plane mode instead of scaling it to zero.
alter table operator_pause
    add column context         text,
    add column data_plane_mode boolean;
