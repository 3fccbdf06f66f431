# The release of ./rensa kind and ./rensa minikube: installs the chart, makes a test payment, and says how to connect.
# It works on any cluster. The caller sets program, context, namespace, deletion, quorum, mines, helm, kubectl and
# helm_options, and has called local_images_find.

# The cluster keeps the values and keys of its validators. They then end with it, and every checkout finds them.
LOCAL_RELEASE_NETWORK=rensa-local-network
LOCAL_RELEASE_SERVICES='app.kubernetes.io/instance=rensa,app.kubernetes.io/component in (node,wallet,explorer)'
# As long as Helm waits.
LOCAL_RELEASE_WAIT_SECONDS=600

# Repeats a command until it succeeds. Only the last attempt shows its errors.
local_release_await() {
    local began=$SECONDS
    while [ $((SECONDS - began)) -lt "$LOCAL_RELEASE_WAIT_SECONDS" ]; do
        ! "$@" >/dev/null 2>&1 || return 0
        sleep 2
    done
    "$@" >/dev/null
}

local_release_kubectl() {
    "$kubectl" --context "$context" --namespace "$namespace" "$@"
}

# Takes the address ranges of the pods, and checks the values. Sets release_folder, release_pods and helm_command.
local_release_prepare() {
    release_folder=$home/$program
    mkdir -p "$release_folder"
    sed "s/name: rensa$/name: $namespace/" "$root/k8s/overlays/kind/namespace.yaml" \
        | local_release_kubectl apply --filename - >/dev/null || fail "The namespace $namespace could not be created."
    local_release_check_idle
    local_release_choose_network
    local_images_values >"$release_folder/images.yaml"
    helm_command=("$helm" upgrade rensa "$root/helm/rensa" --install --kube-context "$context" --namespace "$namespace")
    local_release_choose_apply
    [ -z "$quorum" ] || helm_command+=(--values "$release_folder/network.yaml")
    # The user's files come later, and so override these. They could not override a --set.
    local_release_values "$1" >"$release_folder/cluster.yaml"
    helm_command+=(--values "$root/k8s/local-values.yaml" --values "$release_folder/cluster.yaml")
    helm_command+=(--values "$release_folder/images.yaml" --wait --timeout 10m ${helm_options[@]+"${helm_options[@]}"})
    local_release_check_values
}

# With server-side apply, Helm 4 refuses to change what kubectl scale or edit has set. Without it, it acts as Helm 3 does.
# The release remembers that for the user's own upgrades. --force-conflicts works only with server-side apply.
local_release_choose_apply() {
    local option=--server-side=false
    case " ${helm_options[*]:-}" in *' --force-conflicts'*) option=--server-side=true ;; esac
    ! "$helm" upgrade --help "$option" >/dev/null 2>&1 || helm_command+=("$option")
}

local_release_values() {
    printf 'image:\n  tag: "%s"\n' "$(images_tag)"
    printf 'node:\n  discovery:\n    probe:\n      cidrs: [%s]\n' "${1// /, }"
}

# A Helm that was killed leaves its record of the attempt, which blocks every later one.
local_release_check_idle() {
    local pending='owner=helm,name=rensa,status in (pending-install,pending-upgrade,pending-rollback)'
    [ -z "$(local_release_kubectl get secret --selector "$pending" --output name)" ] \
        || fail "Another installation runs, or was killed. If none runs, delete Helm's record of it; the ledger stays:" \
            "$(quoted "$kubectl" --context "$context" --namespace "$namespace" delete secret --selector "$pending")"
}

# A ledger that exists stays, whatever the options say. Only the volumes show whether one exists.
# Deleting the namespace is no advice: minikube may keep the files of its volumes, and give them to the next network.
local_release_choose_network() {
    local validators claims
    validators=$(local_release_stored validators) \
        && claims=$(local_release_kubectl get pvc --selector app.kubernetes.io/instance=rensa --output name) \
        || fail "The namespace $namespace could not be read."
    if [ -n "$claims" ]; then
        [ "${quorum:-$validators}" = "$validators" ] \
            || fail "The cluster already has a network with ${validators:-no} validators. Leave --quorum out," \
                "or delete the cluster and its ledger: $deletion"
        [ -z "$mines" ] || [ -z "$validators" ] \
            || fail "The cluster already has a network with $validators validators. Leave --mine out," \
                "or delete the cluster and its ledger: $deletion"
        quorum=$validators
    else
        local_release_kubectl delete configmap "$LOCAL_RELEASE_NETWORK" --ignore-not-found >/dev/null
        [ -n "$mines" ] || quorum=${quorum:-4}
        [ -z "$quorum" ] || local_release_create_network
    fi
    [ -z "$quorum" ] || local_release_stored values >"$release_folder/network.yaml"
}

local_release_stored() {
    local_release_kubectl get configmap "$LOCAL_RELEASE_NETWORK" --ignore-not-found --output "jsonpath={.data.$1}"
}

local_release_create_network() {
    local folder=$release_folder/new-network status=0
    rm -rf "$folder"
    # The genesis needs the packaged node. A new image brings it, so that the services are not packaged twice.
    if [ "$form" != --native ] && [[ $unbuilt = *node* ]]; then
        local_images_build
    else
        jdk_use
        build_if_needed
    fi
    local_release_genesis "$folder" \
        && local_release_kubectl create --filename "$folder/secrets.yaml" >/dev/null \
        && local_release_kubectl create configmap "$LOCAL_RELEASE_NETWORK" "--from-literal=validators=$quorum" \
            --from-file=values=/dev/stdin <"$folder/values.yaml" >/dev/null || status=$?
    rm -rf "$folder"
    [ "$status" = 0 ] || fail "The validators' keys could not be created. The reason is above."
}

# Takes a folder. The network has a faucet, and as many validators as quorum says.
local_release_genesis() {
    RENSA_HOME=$home "$root/rensa" genesis --name 'Rensa quorum network' --symbol RNS --validators "$quorum" --for-tests --directory "$1" >/dev/null
}

local_release_check_values() {
    local manifests image
    manifests=$("${helm_command[@]}" --dry-run=server) || fail "Helm refuses these options or values. The reason is above."
    release_pods=$(printf '%s\n' "$manifests" | awk '/^  replicas: / { sum += $2 } END { print sum + 0 }')
    for image in $(printf '%s\n' "$manifests" | sed -n 's/^  *image: \([^ ]\)/\1/p'); do
        case ${image#docker.io/} in
            "rensa/node:$(images_tag)" | "rensa/wallet:$(images_tag)" | "rensa/explorer:$(images_tag)") ;;
            *) fail "Your values name the image $image, which this command does not build. RENSA_TAG chooses another tag." ;;
        esac
    done
}

local_release_install() {
    local messages
    local_release_create_key
    say "Installing the chart, and waiting for its pods:"
    say "  $(quoted "${helm_command[@]}")"
    # The chart's notes lack the context, and this command ends with its own.
    with_progress "the pods are starting" local_release_upgrade || local_release_fail "Helm could not install the chart. $messages"
    [ -z "$messages" ] || say "$messages" >&2
    with_progress "the pods are starting" local_release_await local_release_is_ready \
        || local_release_fail "The network did not become ready."
    say "Making a test payment …"
    with_progress "the test is running" \
        "$helm" test rensa --kube-context "$context" --namespace "$namespace" --logs --timeout 10m >"$release_folder/test.log" \
        || { cat "$release_folder/test.log" >&2 && local_release_fail "The test payment failed."; }
    sed -n '/^POD LOGS/,$s/^./  &/p' "$release_folder/test.log" | tail -n +2 | grep . \
        || say "  No payment was made, because your values switch the chart's test off."
    local_release_explain
}

# Sets messages.
local_release_upgrade() {
    messages=$("${helm_command[@]}" 2>&1 >/dev/null)
}

# After a restart, the cluster at first reports its pods as they were, and Helm believes that. Only a pod that runs can exec.
local_release_is_ready() {
    local pods pod
    pods=$(local_release_kubectl get pods --selector "$LOCAL_RELEASE_SERVICES" \
        --field-selector 'status.phase!=Failed,status.phase!=Succeeded' --output name) || return
    for pod in $pods; do
        local_release_kubectl exec "$pod" -- bash -c : || return
    done
    # shellcheck disable=SC2086
    [ -z "$pods" ] || local_release_kubectl wait --for condition=Ready --timeout 10s $pods
}

# Without a key the wallet serves no other pod, so helm test could not pay.
local_release_create_key() {
    ! local_release_kubectl get secret rensa-wallet-admin >/dev/null 2>&1 || return 0
    od -An -N32 -tx1 /dev/urandom | tr -d ' \n' \
        | local_release_kubectl create secret generic rensa-wallet-admin --from-file=admin-key=/dev/stdin >/dev/null \
        || fail "The Secret with the wallet's key could not be created."
}

local_release_fail() {
    local_release_kubectl get pods >&2 || true
    say "To see the pods' events: $(quoted "$kubectl" --context "$context" --namespace "$namespace" describe pods)" >&2
    fail "$1"
}

# Values can rename services, remove them, or give them TLS, so the lines follow what is installed.
# The ports differ from those of ./rensa up and of the tutorial.
local_release_explain() {
    local call name wallet explorer
    call=$(quoted "$kubectl" --context "$context" --namespace "$namespace")
    name=$(local_release_kubectl get statefulset --selector app.kubernetes.io/instance=rensa --output 'jsonpath={.items[0].metadata.name}')
    name=${name%-node}
    wallet=$(local_release_scheme "$name-wallet")
    explorer=$(local_release_scheme "$name-explorer")
    say
    say "The network is running. Forward its ports, and ask a node:"
    say
    say "    $call port-forward service/$name-node 28080:8080 >/dev/null &"
    [ -z "$wallet" ] || say "    $call port-forward service/$name-wallet 28090:8090 >/dev/null &"
    [ -z "$explorer" ] || say "    $call port-forward service/$name-explorer 28070:8070 >/dev/null &"
    say "    curl -s --retry 6 --retry-connrefused http://127.0.0.1:28080/status"
    [ "$wallet" != http ] || local_release_explain_payment
    say
    [ -z "$wallet" ] || say "The wallet's page is then at $wallet://127.0.0.1:28090, and asks for its API key."
    [ -z "$explorer" ] || say "The explorer is then at $explorer://127.0.0.1:28070."
}

local_release_scheme() {
    local_release_kubectl get service "$1" --ignore-not-found --output 'jsonpath={.spec.ports[0].appProtocol}'
}

local_release_explain_payment() {
    local secret reference='..env[?(@.name=="RENSA_WALLET_ACCESS_ADMIN_KEY")].valueFrom.secretKeyRef'
    secret=$(local_release_kubectl get deployment "$name-wallet" --output "jsonpath={$reference.name}/{$reference.key}")
    [ "$secret" != / ] || return 0
    cat <<TEXT

Read the wallet's key, create a wallet, and pay it ten test coins:

    KEY=\$($call get secret ${secret%/*} --output go-template='{{index .data "${secret#*/}" | base64decode}}')
    ADDRESS=\$(curl -s --retry 6 --retry-connrefused -H "X-Rensa-Api-Key: \$KEY" -H 'Content-Type: application/json' \\
        -d '{"label":"shop"}' http://127.0.0.1:28090/wallets | sed 's/.*"address":"\([^"]*\)".*/\1/')
    curl -s -H "X-Rensa-Api-Key: \$KEY" -H 'Content-Type: application/json' -H 'Prefer: wait=10' \\
        -d '{"address":"'"\$ADDRESS"'","coins":"10"}' http://127.0.0.1:28090/faucet
TEXT
}
