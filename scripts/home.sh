# The folder with the data of a network: where it is, whose it is, and what keeps its nodes apart from others.

# Sets home to the one spelling of the folder by which its processes are recognised, whether it exists yet or not.
home_find() {
    local missing=
    home=$1
    case $home in
        /*) ;;
        *) home=$PWD/$home ;;
    esac
    while [ ! -d "$home" ]; do
        [ -z "${home##*/}" ] || missing=/${home##*/}$missing
        home=${home%/*}
        [ -n "$home" ] || home=/
    done
    home=$(cd "$home" 2>/dev/null && pwd -P || printf '%s' "$home")
    home=${home%/}$missing
}

# Without this, a folder that only another user may read would look like one in which nothing runs.
home_check_readable() {
    local folder
    [ ! -e "$home" ] || [ -d "$home" ] || fail "$home is not a folder. Set RENSA_HOME to another one."
    for folder in "$(home_existing)" "$home/run" "$home/log"; do
        [ ! -d "$folder" ] || { [ -r "$folder" ] && [ -x "$folder" ]; } || home_refuse read "$folder"
    done
}

# Looks at the folders of the services and at what lies directly in them.
home_check_writable() {
    local path
    for path in "$(home_existing)" "$home"/run "$home"/log "$home"/node-[1-9] "$home"/wallet "$home"/explorer \
        "$home"/run/* "$home"/log/* "$home"/node-[1-9]/* "$home"/wallet/* "$home"/explorer/*; do
        [ ! -e "$path" ] || [ -w "$path" ] || home_refuse 'write to' "$path"
    done
}

home_refuse() {
    local owner
    owner=$(home_owner "$2")
    [ "$owner" != "$(id -un)" ] \
        || fail "$2 is protected: ./rensa cannot $1 it. Change its permissions, or set RENSA_HOME to another folder."
    fail "You may not $1 $2, which belongs to $owner. Run ./rensa as that user, or set RENSA_HOME to a folder of your own."
}

# The folder itself, or the nearest one above it that exists.
home_existing() {
    local folder=$home
    while [ ! -d "$folder" ]; do
        folder=${folder%/*}
        [ -n "$folder" ] || folder=/
    done
    printf '%s' "$folder"
}

home_owner() {
    # The third column of ls is the same everywhere; stat is not.
    # shellcheck disable=SC2012
    ls -ld "$1" 2>/dev/null | awk '{ print $3 }'
}

# The folder may lie in any repository, and may hold the user's own files too. So only a network's files are named.
home_hide_from_git() {
    local title='# The keys and data of ./rensa up' file=$home/.gitignore
    local patterns=(/network/ '/node-[1-9]/' /wallet/ /explorer/ /log/ /run/ /peer-group)
    # Git does not read a link.
    [ ! -L "$file" ] && { grep -qsF "$title" "$file" || printf '%s\n' '' "$title" "${patterns[@]}" >>"$file"; } \
        || say "Do not commit $home. Its keys could not be added to the .gitignore there." >&2
}

home_peer_group_file() {
    printf '%s' "$home/peer-group"
}

# To be called when nothing runs: nodes that were started without a group would not connect to one that has it.
home_make_peer_group() {
    local file
    file=$(home_peer_group_file)
    [ ! -s "$file" ] || return 0
    od -An -N16 -tx1 /dev/urandom | tr -d ' \n' >"$file.new"
    mv "$file.new" "$file"
}

# What the nodes of this folder share and no others have. The path is part of it, because a folder may be copied.
home_peer_group() {
    local file
    file=$(home_peer_group_file)
    [ ! -s "$file" ] || printf '%s-%s' "$(cat "$file")" "$(printf '%s' "$home" | cksum | cut -d ' ' -f 1)"
}
