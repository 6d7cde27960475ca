# Values for kubeconfigs that log in with "aws eks get-token": helm install … --values k8s/chart/eks.yaml
#
# Convoy's image has no AWS command line. An init container copies it to the path that it has in its own image.
initContainers:
  - name: aws-cli
    image: amazon/aws-cli:2.27.0
    command: [cp, -R, /usr/local/aws-cli, /usr/local/bin, /login/]
    volumeMounts:
      - {name: login, mountPath: /login}
extraVolumes:
  - {name: login, emptyDir: {}}
extraVolumeMounts:
  - {name: login, subPath: aws-cli, mountPath: /usr/local/aws-cli, readOnly: true}
  - {name: login, subPath: bin, mountPath: /usr/local/bin, readOnly: true}
# The command line caches credentials in its home directory.
extraEnv:
  - {name: HOME, value: /tmp}

# For EKS Pod Identity, whose agent has a link-local address. For IRSA, set the annotation eks.amazonaws.com/role-arn in
# serviceAccount.annotations instead.
networkPolicy:
  egress:
    - to:
        - ipBlock: {cidr: 169.254.170.23/32}
      ports:
        - port: 80
