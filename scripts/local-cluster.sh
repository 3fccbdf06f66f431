# ./rensa kind and ./rensa minikube: check this machine, create a cluster of containers, and bring the images there.
# Each program has a function that creates or starts the cluster, and one that looks for an image in it.
# local-images.sh and local-release.sh do the rest.

# Kubernetes itself, and one service on the JVM. The native compiler may run in the same engine.
LOCAL_CLUSTER_BASE_MIB=1500
LOCAL_CLUSTER_POD_MIB=350
LOCAL_CLUSTER_COMPILER_MIB=6000

kind_up() {
    local program=kind context=kind-rensa site=https://kind.sigs.k8s.io deletion='kind delete cluster --name rensa'
    local machines loading='kind load image-archive --name rensa'
    local_cluster_up "$@"
}

# Sets machines. A new cluster has one, which becomes ready during the build.
kind_start() {
    export KIND_EXPERIMENTAL_PROVIDER=${container_program##*/}
    [ "$KIND_EXPERIMENTAL_PROVIDER" = docker ] || deletion="KIND_EXPERIMENTAL_PROVIDER=$KIND_EXPERIMENTAL_PROVIDER $deletion"
    machines=$(kind get nodes --name rensa 2>/dev/null | sort)
    if [ -z "$machines" ]; then
        machines=rensa-control-plane
        kind create cluster --name rensa
    else
        # shellcheck disable=SC2086
        "$container_program" start $machines >/dev/null && kind export kubeconfig --name rensa
    fi
}

# Takes two names. True if they name the same image on every machine.
kind_has_image() {
    local machine
    for machine in $machines; do
        "$container_program" exec "$machine" ctr --namespace k8s.io images list \
            | awk -v a="$1" -v b="$2" '{ digest[$1] = $3 } END { exit (digest[a] == "" || digest[a] != digest[b]) }' || return
    done
}

minikube_up() {
    local program=minikube context=rensa site=https://minikube.sigs.k8s.io deletion='minikube delete --profile rensa'
    local loading='minikube image load --profile rensa'
    local_cluster_up "$@"
}

# kindnet gives pods addresses in the range of their machine, where the nodes probe. The default network does not.
# Without limits of its own the cluster shares the engine's memory, as that of kind does.
minikube_start() {
    if minikube status --profile rensa >/dev/null 2>&1; then
        minikube update-context --profile rensa
    else
        minikube start --profile rensa --driver "${container_program##*/}" --container-runtime containerd --cni kindnet \
            --memory no-limit --cpus no-limit
    fi
}

# Takes two names. The list has one flat object per image, with all its names.
minikube_has_image() {
    minikube image ls --profile rensa --format json | tr '}' '\n' | grep -F "\"$1\"" | grep -qF "\"$2\""
}

# Everything that can be refused is checked before the images are built, except for the values of new validators.
local_cluster_up() {
    local quorum='' mines='' form='' base='' helm_options=() namespace=rensa helm kubectl tag ranges source_images unbuilt
    local_cluster_read_options "$@"
    command -v "$program" >/dev/null 2>&1 || fail "$program is missing. $site explains how to install it."
    tag=$(images_tag "${form#--}")
    local RENSA_TAG=$tag
    images_program
    # The cluster may already have a network of three miners. Its real number of pods is checked below.
    local_cluster_check_memory $((${quorum:-3} + 2))
    local_cluster_find_tools
    # Helm reads its options before it shows its help.
    "$helm" upgrade --help ${helm_options[@]+"${helm_options[@]}"} >/dev/null || local_cluster_usage "Helm refuses an option."
    local_images_find
    [ -z "$unbuilt" ] || build_check_nothing_runs
    "${program}_start" || local_cluster_fail "The cluster could not be started. The reason is above; see also docs/start/local-cluster.md."
    say "Waiting for the cluster …"
    with_progress "the cluster is starting" local_release_await local_cluster_read_ranges \
        || local_cluster_fail "The cluster runs, but does not answer. Restart $container_program, and repeat the command; the ledger stays."
    local_cluster_free_kindnet
    local_release_prepare "$ranges"
    local_cluster_check_memory "$release_pods"
    local_images_build
    local_images_load "$loading"
    local_release_install
    say
    say "To delete the cluster and its ledger: $deletion"
}

# Sets ranges to the address ranges of the pods. A new machine gets its range some seconds after its start.
local_cluster_read_ranges() {
    local_release_kubectl get --raw /readyz --request-timeout 10s \
        && ranges=$(local_release_kubectl get nodes --output 'jsonpath={.items[*].spec.podCIDR}') && [ -n "$ranges" ]
}

# minikube and kind up to 0.32 give kindnet too little memory and CPU for network policies, so connections can stall
# (kubernetes-sigs/kind#4215). The patch fails where kindnet has no limits.
local_cluster_free_kindnet() {
    namespace=kube-system local_release_kubectl patch daemonset kindnet --type json \
        --patch '[{"op":"remove","path":"/spec/template/spec/containers/0/resources/limits"}]' >/dev/null 2>&1 || true
}

# An interrupted first start leaves a cluster that never answers.
local_cluster_fail() {
    say "$1" >&2
    fail "Only if the cluster has never worked, delete it: $deletion"
}

local_cluster_read_options() {
    local previous=''
    while [ $# -gt 0 ]; do
        case $1 in
            --quorum) quorum=${2:-nothing} && { [ $# = 1 ] || shift; } ;;
            --quorum=*) quorum=${1#*=} && quorum=${quorum:-nothing} ;;
            --mine) mines=yes ;;
            --native | --aot | --no-aot)
                [ "${form:-$1}" = "$1" ] || local_cluster_usage "$form and $1 exclude each other."
                form=$1
                ;;
            --own-base) base=$1 ;;
            -n* | --namespace* | --kube* | --dry-run*)
                local_cluster_usage "${1%%=*} is not possible: this command installs into the namespace rensa of its own cluster."
                ;;
            -*) helm_options+=("$1") && previous=$1 && shift && continue ;;
            *)
                [ -n "$previous" ] || local_cluster_usage "'$1' is not an option."
                helm_options+=("$1")
                ;;
        esac
        previous=''
        shift
    done
    form=${form:---no-aot}
    [ -z "$mines" ] || [ -z "$quorum" ] || local_cluster_usage "--mine and --quorum exclude each other."
    case $quorum in
        '' | [1-9]) ;;
        *) local_cluster_usage "--quorum needs a number of validators from 1 to 9, and got $quorum." ;;
    esac
}

local_cluster_usage() {
    say "$1" >&2
    fail "Usage: ./rensa $program [--quorum N | --mine] [--native | --aot] [--own-base] [options of helm upgrade]"
}

# Takes the number of pods. On macOS and Windows the engine has only a part of the computer's memory.
local_cluster_check_memory() {
    local field=.MemTotal bytes needed purpose
    needed=$((LOCAL_CLUSTER_BASE_MIB + $1 * LOCAL_CLUSTER_POD_MIB))
    purpose="a cluster with $1 pods"
    if [ "$form" = --native ] && [ -z "${GRAALVM_HOME:-}" ]; then
        needed=$((LOCAL_CLUSTER_BASE_MIB + LOCAL_CLUSTER_COMPILER_MIB)) purpose="the build of native images"
    fi
    [ "${container_program##*/}" != podman ] || field=.Host.MemTotal
    bytes=$("$container_program" info --format "{{$field}}" 2>/dev/null) || bytes=
    case $bytes in
        '' | 0 | *[!0-9]*) say "$container_program does not report its memory. Make sure that it has $needed MiB." >&2 ;;
        *)
            [ $((bytes / 1048576)) -ge "$needed" ] \
                || fail "$container_program has $((bytes / 1048576)) MiB of memory, and $purpose needs $needed MiB." \
                    "Give it more in Docker Desktop's settings, with podman machine set --memory, or in .wslconfig."
            ;;
    esac
}

# The user's own helm and kubectl, or those that tests use.
local_cluster_find_tools() {
    helm=$(local_cluster_tool helm https://helm.sh) || exit 1
    kubectl=$(local_cluster_tool kubectl https://kubernetes.io/docs/tasks/tools) || exit 1
}

local_cluster_tool() {
    if command -v "$1" >/dev/null 2>&1; then
        printf '%s' "$1"
    else
        kubetools_download || fail "$1 is missing. $2 explains how to install it."
        printf '%s' "$kubetools/$1"
    fi
}
