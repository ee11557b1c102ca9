#!/usr/bin/env bash
# The smoke test in the last stage of deploy/docker/Dockerfile. It needs no registry and no container engine: Debian with this JDK stands
# in for the base image, target/mesohub.jar for the first stage, and buildah runs the image's entry point in a chroot.
set -euo pipefail
# shellcheck source=deploy/platforms/smoke.sh
. "$(dirname "${BASH_SOURCE[0]}")/smoke.sh"

install_missing
install_program buildah buildah
install_program debootstrap debootstrap /usr/sbin/debootstrap
base=$tools/debian-with-jre
if [ ! -f "$base.complete" ]; then
  rm -rf "$base"
  # shellcheck disable=SC2016  # apt's own placeholders
  read -r suite mirror < <(apt-get indextargets --format '$(CODENAME) $(REPO_URI)' 'Created-By: Packages' 'Origin: Debian' | sort | head -n 1)
  /usr/sbin/debootstrap --variant=minbase "$suite" "$base" "$mirror" >"$base.log"
  mkdir -p "$base/opt"
  jlink --add-modules ALL-MODULE-PATH --output "$base/opt/java"
  "$base/opt/java/bin/java" -Xshare:dump >/dev/null
  ln -s /opt/java/bin/java "$base/usr/bin/java"
  touch "$base.complete"
fi
isolate

export BUILDAH_ISOLATION=chroot
buildah() { command buildah --storage-driver vfs --root "$work/storage" --runroot "$work/run" "$@"; }

empty=$(buildah from scratch)
buildah copy -q "$empty" "$base" /
buildah config --env PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin "$empty"
buildah commit -q --rm "$empty" base
mkdir -p built/src/target
cp "$jar" built/src/target/mesohub.jar
buildah build -q --pull-never --format docker --build-arg JRE_IMAGE=localhost/base --build-context "build=$work/built" \
  -f "$root/deploy/docker/Dockerfile" -t mesohub "$root"
container=$(buildah from --pull-never mesohub)
read -ra entry < <(buildah inspect --format '{{range .OCIv1.Config.Entrypoint}}{{.}} {{end}}{{range .OCIv1.Config.Cmd}}{{.}} {{end}}' "$container" && echo)

mkdir -m 777 files
cd files
mesohub() { buildah run -v "$PWD:/files" --workingdir /files --env "MESOHUB_TOKEN=$MESOHUB_TOKEN" "$container" -- mesohub "$@"; }
serve() {
  install -d -o 10001 "$1" # as an engine makes a volume
  buildah run -v "$PWD/$1:/var/lib/mesohub" "$container" -- "${entry[@]}"
}
smoke
