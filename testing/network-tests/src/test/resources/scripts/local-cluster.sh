# The stand-ins of LocalClusterTest. Their state lies in $home, so it lasts from one command to the next.
unset RENSA_TAG GRAALVM_HOME
export RENSA_CONTAINERS=docker
memory=8000 loads=true volumes='' stored='' rendered='' attempt='' pays=true helm_release=4 scaled=false refusal=''
# How many calls fail after a restart.
silent_api=0 silent_pod=0

# A small checkout, which tests may change.
cd "$home"
if [ ! -d checkout ]; then
    mkdir -p engine cluster checkout/{libs/{protocol,host,client,service-base,transport},{node,wallet,explorer}-service}/src/{main,pages}
    touch release checkout/{.,libs/{protocol,host,client,service-base,transport},{node,wallet,explorer}-service}/pom.xml
    tar -c -f - -C "$root" scripts helm/rensa/{Chart,values}.yaml k8s/overlays/kind | tar -x -f - -C checkout
fi
root=$home/checkout
: >calls

note() { echo "$*" >>"$home/calls"; }
sleep() { SECONDS=$((SECONDS + 10)); }
jdk_use() { JAVA_HOME=$home; }
base_image_make() { base_image=own; }
build_prepare() { :; }
build_if_needed() { :; }
build_check_nothing_runs() { :; }
images_platform() { :; }
images_revision() { false; }
image_cache_add() { note "record $*"; }
local_release_genesis() { note "genesis $quorum" && mkdir "$1" && touch "$1"/{secrets,values}.yaml; }
native_images() { build_product -Dnative "$@"; }

# An image is a file in the folder engine or cluster. It contains an identifier, which no two builds share.
build_product() {
    local each
    note "build $*"
    for each in node wallet explorer; do
        case $* in *$each*) echo "$each-$$-$RANDOM" >"engine/$each:$RENSA_TAG" ;; esac
    done
}

docker() {
    local id
    case $1 in
        -v) echo "${engine:-Docker} version 5" ;;
        info) echo $((memory * 1048576)) ;;
        image) id=${!#} && [ -e "engine/${id##*/}" ] ;;
        images) for id in engine/*; do echo "rensa/${id#*/}"; done ;;
        rmi) rm "engine/${2##*/}" ;;
        tag) read -r id <"engine/${2##*/}" && echo "$id" >"engine/${3##*/}" ;;
        save) note "$*" && printf '%s\n' "$@" >images.tar ;;
        start) note "$*" && rm -f stopped ;;
        exec) cluster_images ;;
    esac
}
podman() { docker "$@"; }

cluster_load() { ! $loads || cp $(sed -n 's|^docker.io/rensa|engine|p' images.tar) cluster; }
cluster_images() {
    local file id
    for file in cluster/*; do
        [ ! -e "$file" ] || { read -r id <"$file" && echo "docker.io/rensa/${file#*/} type $id"; }
    done
}

kind() {
    note "kind $* with $KIND_EXPERIMENTAL_PROVIDER"
    case $1 in
        create) echo rensa-control-plane >machines ;;
        get) [ ! -e machines ] || if [ "$2" = nodes ]; then cat machines; else echo rensa; fi ;;
        export) [ ! -e stopped ] ;;
        load) cluster_load ;;
    esac
}

minikube() {
    note "minikube $*"
    case "$1 $2" in
        status*) [ -e machines ] && [ ! -e stopped ] ;;
        start*) echo rensa >machines && rm -f stopped ;;
        'image load') cluster_load ;;
        'image ls')
            cluster_images | awk '{ tags[$3] = tags[$3] ",\"" $1 "\"" }
                END { for (id in tags) printf "{\"id\":\"%s\",\"repoTags\":[%s]},", id, substr(tags[id], 2) }'
            ;;
    esac
}

kubectl() {
    [ ! -e stopped ] && [ $((silent_api -= 1)) -lt 0 ] || return 1
    case $* in
        *' patch '*) note "$*" && false ;;
        *'get nodes'*) echo 10.244.0.0/24 10.244.1.0/24 ;;
        *'get pods'*) echo pod/rensa-node-0 ;;
        *' exec '*) [ $((silent_pod -= 1)) -lt 0 ] ;;
        *'get pvc'*) echo "$volumes" ;;
        *data.validators*) echo "$stored" ;;
        *pending-install*) echo "$attempt" ;;
        *apply*) cat >/dev/null ;;
    esac
}

helm() {
    case "$helm_release $*" in
        *--unknown* | 3*--server-side* | *--server-side=false*--force-conflicts*) false ;;
        *--help*) ;;
        *--dry-run*) echo "$rendered" ;;
        ?' test'*) $pays && [ "$silent_pod" -le 0 ] ;;
        3* | *--server-side=false* | *--force-conflicts*) helm_upgrade "$@" ;;
        *) ! $scaled && helm_upgrade "$@" ;;
    esac
}

helm_upgrade() {
    printf '%s\n' "$@" >helm-arguments
    [ -z "$refusal" ] || { echo "Error: $refusal" >&2 && false; }
}
