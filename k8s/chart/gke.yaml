# Values for kubeconfigs that log in with gke-gcloud-auth-plugin: helm install … --values k8s/chart/gke.yaml
#
# An init container copies the plugin, but not gcloud. In the kubeconfig, give it the argument --use_application_default_credentials.
initContainers:
  - name: gke-login
    image: gcr.io/google.com/cloudsdktool/google-cloud-cli:latest
    command: [sh, -c, 'cp -L "$(command -v gke-gcloud-auth-plugin)" /login/']
    volumeMounts:
      - {name: login, mountPath: /login}
extraVolumes:
  - {name: login, emptyDir: {}}
extraVolumeMounts:
  - {name: login, mountPath: /usr/local/bin, readOnly: true}
extraEnv:
  - {name: HOME, value: /tmp}

# The metadata server of Workload Identity: the first address with Dataplane V2, the second without it.
networkPolicy:
  egress:
    - to:
        - ipBlock: {cidr: 169.254.169.254/32}
      ports:
        - port: 80
    - to:
        - ipBlock: {cidr: 169.254.169.252/32}
      ports:
        - port: 988
