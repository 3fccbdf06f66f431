# Gives a check its Kubernetes cluster. docs/internals/testing.md explains the variables. The caller is in the checkout's root.

# Installs the Debian packages that are missing.
ci_install() {
    ! dpkg -s "$@" >/dev/null 2>&1 || return 0
    apt-get update >/dev/null
    apt-get install --yes --no-install-recommends "$@" >/dev/null
}

ci_use_podman() {
    ci_install podman runc netavark iptables
    export CONTAINERS_CONF="$PWD/.ci/containers.conf" RENSA_CONTAINERS=podman
}

# Sets disposable to the program that creates a cluster, or to nothing if the variables name a cluster that exists.
ci_cluster_choose() {
    if [ -n "${RENSA_KUBE:-}" ]; then
        disposable=$(realpath "$RENSA_KUBE")
    elif [ -n "${RENSA_CLUSTER_LOAD:-}" ]; then
        : "${KUBECONFIG:?must name the cluster that the tests may use}"
        disposable=
        return
    elif command -v kind >/dev/null; then
        disposable=$PWD/.ci/kind
    else
        echo "The tests on Kubernetes need kind and Docker, or a cluster. See docs/internals/testing.md#on-kubernetes" >&2
        exit 1
    fi
    # The two commands below are split into words.
    case $disposable in *' '*) echo "The checks need a path without spaces, not $disposable." >&2 && exit 1 ;; esac
    export RENSA_KUBE="$disposable" RENSA_CLUSTER_POWER="$PWD/.ci/cluster"
    export RENSA_CLUSTER_LOAD="$disposable load" RENSA_CLUSTER_EXEC="$disposable exec"
}

# Takes the number of machines. The cluster is deleted when the script ends.
ci_cluster_create() {
    trap '"$disposable" down' EXIT
    trap 'exit 130' INT TERM
    KUBE_MACHINES=$1 "$disposable" up
    eval "$("$disposable" env)"
}
