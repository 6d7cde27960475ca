# Convoy's image with this provisioner, Python and kubectl. In the repository's root:
#   docker build -f docs/examples/provisioners/kubernetes/Dockerfile -t convoy-provisioner docs/examples/provisioners
ARG CONVOY=convoy
FROM ${CONVOY}

USER root
RUN apt-get update && apt-get install --yes --no-install-recommends python3 && rm -rf /var/lib/apt/lists/*
# The chart's values for cloud logins mount a volume over /usr/local/bin.
COPY --from=registry.k8s.io/kubectl:v1.34.1 /bin/kubectl /usr/bin/kubectl
COPY . /etc/convoy/provisioners/
USER 10001:10001
