# shellcheck shell=bash disable=SC2154 # the scripts that source this file set $work and $jdk
# The training run that creates the AOT caches of the controller and the speaker.

# Creates DIRECTORY/COMPONENT/aot/COMPONENT.aot.
train() { # train DIRECTORY
  log "training the AOT caches"
  case ${TRAINING:-} in
    '') train_on_loopback "$1" ;;
    minimal)
      train_minimal controller "$1/controller" --webhook-port=0 &
      local controller=$!
      train_minimal speaker "$1/speaker"
      wait $controller
      ;;
    *) log "TRAINING=$TRAINING is invalid: unset it, or use minimal"; exit 2 ;;
  esac
}

train_on_loopback() { # train_on_loopback DIRECTORY
  local files=$work/training component
  image/loopback.sh "$jdk" "$1" "$files"
  for component in controller speaker; do
    create_cache "$component" "$1/$component" "$files/$component.classes"
  done
  rm -r "$files"
}

# Runs a component until its first API request has failed. By then it has loaded two thirds of its classes. This relies
# on few flags, so it works with every release.
train_minimal() { # train_minimal COMPONENT HOME [FLAG...]
  local component=$1 home=$2 pid i isolate=()
  shift 2
  local files=$work/training-$component
  rm -rf "$files"
  mkdir "$files"
  # Keeps the component off the build machine's network, where the user is allowed to.
  ! unshare --net true 2>/dev/null || isolate=(unshare --net)
  # A token file, as in a Pod: the classes that parse a kubeconfig would otherwise be loaded at every start.
  printf 'none' >"$files/token"
  KUBECONFIG='' KUBERNETES_AUTH_TRYKUBECONFIG=false KUBERNETES_AUTH_SERVICEACCOUNT_TOKEN=$files/token \
    KUBERNETES_SERVICE_HOST=127.0.0.1 KUBERNETES_SERVICE_PORT=1 METALLB_NODE_NAME=none \
    JAVA_OPTS="-XX:AOTMode=record -XX:AOTConfiguration=$files/classes" \
    "${isolate[@]}" "$home/bin/metallb-$component" --namespace=none --port=0 --health-probe-port=0 "$@" \
    >"$files/log" 2>&1 &
  pid=$!
  for ((i = 0; i < 240; i++)); do
    sleep 0.5
    # The warning about a failed list or watch.
    ! grep -qE '"event":"waiting"|"synced":' "$files/log" || break
    kill -0 $pid 2>/dev/null || { cat "$files/log" >&2; exit 1; }
  done
  sleep 3
  kill -TERM $pid
  wait $pid || { cat "$files/log" >&2; exit 1; }
  create_cache "$component" "$home" "$files/classes"
  rm -r "$files"
}

create_cache() { # create_cache COMPONENT HOME CLASSES
  JAVA_OPTS="-XX:AOTMode=create -XX:AOTConfiguration=$3 -XX:AOTCache=$3.aot" \
    "$2/bin/metallb-$1" >"$3.log" 2>&1 || { cat "$3.log" >&2; exit 1; }
  mv "$3.aot" "$2/aot/$1.aot"
}
