# The folder with the data of a network, a downloaded JDK and the log of the build.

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
