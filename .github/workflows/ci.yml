name: CI

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: '17 1 * * *'
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  # The README's tests, as an ordinary user who has only one JDK.
  verify:
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    strategy:
      fail-fast: false
      matrix:
        java: [17, 25]
    container:
      # The runner itself has several JDKs, and the lab would find its JDK 17.
      image: maven:3.9-eclipse-temurin-${{ matrix.java }}
      options: --init
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false

      - name: Create the user
        run: |
          useradd --create-home tester
          cp -r . /home/tester/convoy
          chown -R tester /home/tester

      - name: Run mvn verify
        run: runuser -u tester -- sh -c 'cd /home/tester/convoy && mvn -B -ntp verify'

  # .ci/run for each change. The schedule runs the release tier, and the nightly tests in parts, because a job may take only six hours.
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 360
    strategy:
      fail-fast: false
      matrix:
        part: ${{ fromJSON(github.event_name == 'schedule' && '["release", "unit", "moves", "engines", "simulator", "other"]' || '["ci"]') }}
    container:
      # .ci/run needs root and installs Debian's packages.
      image: debian:12
      # The tests create user and network namespaces. The init process reaps the servers that they kill.
      options: --privileged --init
    env:
      LANG: C.UTF-8
      # The runner's HOME differs from Java's user.home, and the scripts and the lab must use one cache.
      XDG_CACHE_HOME: /root/.cache
      K8SSANDRA_CRDS: /root/crds
    steps:
      - name: Install JDK 17 and Maven
        env:
          DEBIAN_FRONTEND: noninteractive
        run: |
          apt-get update
          apt-get install -y --no-install-recommends ca-certificates git maven openjdk-17-jdk-headless xz-utils zstd

      - uses: actions/checkout@v6
        with:
          persist-credentials: false

      - uses: mamba-org/setup-micromamba@v3
        with:
          micromamba-binary-path: /usr/local/bin/micromamba
          init-shell: none

      - uses: actions/cache@v5
        with:
          path: /root/.m2/repository
          key: maven-${{ hashFiles('pom.xml') }}
          restore-keys: maven-

      - name: Fetch K8ssandra's CRDs
        run: |
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
          git init -q "$K8SSANDRA_CRDS"
          cd "$K8SSANDRA_CRDS"
          fetch() {
            git fetch -q --depth 1 "https://github.com/k8ssandra/$1" "$2"
            git archive FETCH_HEAD:config/crd/bases | tar -x --exclude '*medusa*' --exclude '*stargate*'
          }
          fetch k8ssandra-operator 9e3d1b51d2171ea9ee84edf53d6dfa1c98fa8525
          fetch cass-operator d56972905e8b67502578bdbd832a09e653fa8e16

      - name: Run .ci/run
        if: matrix.part == 'ci'
        run: .ci/run

      - name: Run the release tier
        if: matrix.part == 'release'
        run: .ci/run --release

      - name: Run the nightly tests
        if: matrix.part != 'ci' && matrix.part != 'release'
        env:
          PART: ${{ matrix.part }}
        run: |
          k8s/api-server/install
          PATH=$PATH:$(.ci/install-tools --nightly)
          case $PART in
            unit) set -- -DskipITs ;;
            moves) set -- '-Dit.test=**/cli/**/*IT' ;;
            engines) set -- '-Dit.test=**/engine/**/*IT,!**/simulation/**/*IT' ;;
            simulator) set -- '-Dit.test=**/simulation/**/*IT,!PlantedBugsIT' -Dconvoy.seeds=3 ;;
            other) set -- '-Dit.test=*IT,!**/cli/**/*IT,!**/engine/**/*IT,!WholeFleetIT' ;;
          esac
          [ "$PART" = unit ] || set -- "$@" -Dconvoy.lab.crds="$K8SSANDRA_CRDS"
          mvn -B -ntp -Dquick -Pnightly verify -Dconvoy.tests.require-all "$@"

      - name: Keep the test reports
        if: failure()
        uses: actions/upload-artifact@v6
        with:
          name: test-reports-${{ matrix.part }}
          path: target/*-reports
          retention-days: 14
