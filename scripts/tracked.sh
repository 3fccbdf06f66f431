# Copies files of the checkout for other people. A checkout may also hold keys, so only what Git tracks is copied.

# Takes the folder to fill, and paths within the checkout.
tracked_copy() (
    set -o pipefail
    mkdir -p "$1" && tracked_files "${@:2}" | tar -c -f - -C "$root" --null -T - | tar -x -f - -C "$1"
)

# Ends each name with a zero byte. Fails if a path has no files.
tracked_files() {
    if [ -e "$root/.git" ]; then
        git -C "$root" ls-files --others --exclude-standard -- "$@" | sed 's/^/Left out, because Git does not track it: /' >&2
        git -C "$root" ls-files -z --error-unmatch -- "$@"
    else
        say "$root is not a Git checkout, so files that you added are packed too. Check the result for keys before you share it." >&2
        (cd "$root" && find "$@" ! -type d -print0)
    fi
}
