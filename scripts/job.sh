# ./rensa job: runs one of the chart's Jobs for backup and restore, and shows its log.

# A Job that has no running pod for this long lacks a volume, an image or a machine.
JOB_START_SECONDS=600

job_command() {
    local task='' name=rensa timeout='' check=no file='' kubectl=(kubectl) job created manifest
    job_read_options "$@"
    command -v kubectl >/dev/null || fail "kubectl is missing. https://kubernetes.io/docs/tasks/tools explains how to install it."
    job=$name-${task%-agreed}
    created=$("${kubectl[@]}" get job "$job" --ignore-not-found --output 'jsonpath={.metadata.creationTimestamp}') \
        || fail "The cluster's Jobs could not be read. The reason is above."
    if [ -n "$created" ]; then
        [ "$check" = no ] || fail "The Job $job of $created still exists. $(job_deletion)"
        say "The Job $job exists already. It was created at $created."
        job_finish
        # An earlier result counts only if it cannot be outdated. Kubernetes keeps a node's volume until its Job is deleted.
        case $task in
            restore* | import-*) return 0 ;;
            wallet-restore)
                fail "That Job is from $created, so this command has restored nothing. Go on if the wallet still has that Job's database. Otherwise repeat the command."
                ;;
        esac
    fi
    if [ "$check" = yes ] && [[ $task == restore* ]]; then
        job_refuse_imports
    fi
    manifest=$(job_manifest) && [ -n "$manifest" ] \
        || fail "The release has no Job $task. Check --name and --namespace, and the values in docs/operate/backup.md."
    if [ -n "$file" ]; then
        [[ $manifest == *'"/backup/wallet"'* ]] || fail "The release's Job does not restore /backup/wallet, so --file cannot change it."
        manifest=${manifest%%'"/backup/wallet"'*}\"/backup/wallet/$file\"${manifest#*'"/backup/wallet"'}
    fi
    [ "$check" = no ] || return 0
    printf '%s\n' "$manifest" | "${kubectl[@]}" create --filename - || fail "The Job could not be created. The reason is above."
    job_finish
}

# A restore also creates the Jobs that fill the archive nodes, and Kubernetes keeps a volume until its Job is deleted.
job_refuse_imports() {
    local jobs job
    jobs=$("${kubectl[@]}" get jobs --output name) || fail "The cluster's Jobs could not be read. The reason is above."
    for job in $jobs; do
        job=${job#*/}
        [[ $job != "$name"-import-[0-9]* ]] || fail "The Job $job still exists. $(job_deletion)"
    done
}

job_read_options() {
    while [ $# -gt 0 ]; do
        case $1 in
            --*=*) set -- "${1%%=*}" "${1#*=}" "${@:2}" && continue ;;
            --check) check=yes ;;
            --file)
                [[ ${2:-} =~ ^[A-Za-z0-9][A-Za-z0-9._\ \(\)-]*$ ]] || job_usage "--file needs the name of a file in the folder wallet of the backup's volume."
                file=$2
                shift
                ;;
            --timeout)
                [[ ${2:-} =~ ^[1-9][0-9]{0,8}$ ]] || job_usage "--timeout needs a number of seconds."
                timeout=$2
                shift
                ;;
            --name | --namespace | -n | --context)
                [ -n "${2:-}" ] || job_usage "$1 needs a value."
                if [ "$1" = --name ]; then name=$2; else kubectl+=("$1" "$2"); fi
                shift
                ;;
            backup | verify | restore | restore-agreed | import-[0-9]* | wallet-backup | wallet-restore)
                [ -z "$task" ] || job_usage "Name only one Job."
                task=$1
                ;;
            *) job_usage "There is no Job or option '$1'." ;;
        esac
        shift
    done
    [ -n "$task" ] || job_usage "The name of the Job is missing."
    [ -z "$file" ] || [ "$task" = wallet-restore ] || job_usage "Only wallet-restore takes --file."
}

job_usage() {
    fail "$1 See ./rensa job --help."
}

# The chart cuts the name of the wallet's CronJob and ConfigMap to 52 characters.
job_manifest() {
    local source=$name-backup
    case $task in wallet-*) source=$name-wallet-backup && source=${source:0:52} ;; esac
    case $task in
        *backup) "${kubectl[@]}" create job "$job" "--from=cronjob/$source" --dry-run=client --output yaml ;;
        *) "${kubectl[@]}" get configmap "$source" --output "jsonpath={.data.${task#wallet-}}" ;;
    esac
}

job_finish() {
    local conditions late='' pods last
    say "Waiting for the Job $job …"
    with_progress "the Job has not ended yet" job_await \
        || fail "The state of the Job $job could not be read. If the Job still exists, repeat the command to wait for it."
    [ -z "$late" ] || fail "The Job $job $late. It stays, and may still run. Repeat the command to wait for it, or see why: $(quoted "${kubectl[@]}" describe pods --selector "job-name=$job")"
    # The log of a restore has a value that the next step needs, so a Job stays until its log was shown.
    # Each attempt has a pod. kubectl logs job/… would show the oldest one, which may have failed.
    pods=$("${kubectl[@]}" get pods --selector "job-name=$job" --sort-by .metadata.creationTimestamp --output name) || pods=''
    last=${pods##*$'\n'}
    "${kubectl[@]}" logs "${last:-job/$job}" || fail "The Job $job has ended ($conditions), but its log could not be read. $(job_deletion)"
    [[ " $conditions " == *' Complete '* ]] || fail "The Job $job has failed. $(job_deletion)"
    "${kubectl[@]}" delete job "$job" --ignore-not-found >/dev/null || fail "The Job $job has succeeded, but still exists. $(job_deletion)"
    say "The Job $job has succeeded."
}

# Sets conditions, and late if it gives up. kubectl wait cannot wait for one of two conditions.
job_await() {
    local began=$SECONDS ran=$SECONDS running
    while conditions=$(job_status '{.status.conditions[?(@.status=="True")].type}'); do
        case " $conditions " in *' Complete '* | *' Failed '*) return 0 ;; esac
        running=$(job_status '{.status.ready}') || return 1
        [ "${running:-0}" = 0 ] || ran=$SECONDS
        if [ -n "$timeout" ]; then
            [ $((SECONDS - began)) -lt "$timeout" ] || late="has not ended within $timeout s"
        elif [ "${running:-0}" = 0 ] && [ $((SECONDS - ran)) -ge "$JOB_START_SECONDS" ]; then
            late="has had no running pod for $JOB_START_SECONDS s"
        fi
        [ -z "$late" ] || return 0
        sleep 2
    done
    return 1
}

job_status() {
    "${kubectl[@]}" get job "$job" --request-timeout 1m --output "jsonpath=$1"
}

job_deletion() {
    say "Delete it before the next run: $(quoted "${kubectl[@]}" delete job "$job")"
}
