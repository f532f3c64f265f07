# shellcheck shell=bash
# Functions that assemble the OCI image without a container engine or a base image. package.sh sources this file after machine.sh.

image_user=65532

# write_image_layer PROGRAM NOTICES TREE FILE: writes the image's only layer as a tar file, using the new folder TREE.
write_image_layer() {
  local tree=$3 writable=(var/lib/holdfast var/backups/holdfast invitations)
  local archive=(tar -C "$tree" -f "$4" --sort=name --mtime=@0 --numeric-owner)
  install -D -m 755 "$1" "$tree/usr/bin/holdfast"
  install -D -m 644 -t "$tree/usr/share/doc/holdfast" "$2"
  install -D -m 644 -t "$tree/usr/share/doc/ca-certificates" /usr/share/doc/ca-certificates/copyright
  install -D -m 644 -t "$tree/etc/holdfast" app/node/daemon/node.yaml
  # The build machine's own bundle may include private authorities, so only Mozilla's are used.
  awk 1 /usr/share/ca-certificates/mozilla/*.crt | install -D -m 644 /dev/stdin "$tree/etc/ssl/certs/ca-certificates.crt"
  echo "holdfast:x:$image_user:$image_user::/var/lib/holdfast:/sbin/nologin" | install -m 644 /dev/stdin "$tree/etc/passwd"
  echo "holdfast:x:$image_user:" | install -m 644 /dev/stdin "$tree/etc/group"
  install -d -m 1777 "$tree/tmp"
  install -d -m 755 "$tree/var/lib" "$tree/var/backups"
  "${archive[@]}" --create --owner=0 --group=0 etc tmp usr var
  # A new volume takes its owner from the folder on which it is mounted.
  install -d -m 700 "${writable[@]/#/$tree/}"
  "${archive[@]}" --append --owner=$image_user --group=$image_user "${writable[@]}"
}

# add_image_blob LAYOUT TYPE: stores standard input in the image layout and prints its descriptor.
add_image_blob() {
  local digest
  digest=$(tee "$1/blob" | sha256sum | cut -d' ' -f1) && mv "$1/blob" "$1/blobs/sha256/$digest" &&
    jq -nc --arg type "application/vnd.oci.image.$2" --arg digest "sha256:$digest" --argjson size "$(wc -c <"$1/blobs/sha256/$digest")" \
      '{mediaType: $type, $digest, $size}'
}

# build_image PROGRAM NOTICES FOLDER VERSION ARCHITECTURE FILE: writes the image as an OCI archive, using the new folder FOLDER.
build_image() {
  local layout=$3/layout name=localhost/holdfast:$4 layer config
  mkdir -p "$layout/blobs/sha256"
  write_image_layer "$1" "$2" "$3/tree" "$3/layer.tar"
  layer=$(gzip -n <"$3/layer.tar" | add_image_blob "$layout" layer.v1.tar+gzip)
  config=$(jq -nc --arg version "$4" --arg architecture "$5" --arg user "$image_user:$image_user" \
    --arg layer "sha256:$(sha256sum <"$3/layer.tar" | cut -d' ' -f1)" '{
      os: "linux", $architecture, rootfs: {type: "layers", diff_ids: [$layer]}, history: [{created_by: "build/package.sh oci"}],
      config: {
        User: $user, Entrypoint: ["/usr/bin/holdfast"], Cmd: ["node"], WorkingDir: "/var/backups/holdfast",
        Env: ["PATH=/usr/bin", "HOLDFAST_NODE_UNATTENDED=true", "HOLDFAST_NODE_SETTINGS=/etc/holdfast/node.yaml"],
        ExposedPorts: {"7420/tcp": {}}, Volumes: {"/var/lib/holdfast": {}},
        Labels: {"org.opencontainers.image.title": "Holdfast", "org.opencontainers.image.version": $version}
      }}' | add_image_blob "$layout" config.v1+json)
  jq -nc --argjson config "$config" --argjson layer "$layer" \
    '{schemaVersion: 2, mediaType: "application/vnd.oci.image.manifest.v1+json", $config, layers: [$layer]}' |
    add_image_blob "$layout" manifest.v1+json |
    jq -c --arg name "$name" \
      '{schemaVersion: 2, manifests: [.annotations = {"io.containerd.image.name": $name, "org.opencontainers.image.ref.name": $name}]}' \
      >"$layout/index.json"
  echo '{"imageLayoutVersion":"1.0.0"}' >"$layout/oci-layout"
  # Without the containerd image store, "docker load" reads this file instead of the index.
  jq -nc --argjson config "$config" --argjson layer "$layer" --arg name "$name" \
    'def file: "blobs/" + (.digest | sub(":"; "/")); [{Config: ($config | file), RepoTags: [$name], Layers: [$layer | file]}]' \
    >"$layout/manifest.json"
  tar -C "$layout" --sort=name --mtime=@0 --numeric-owner --owner=0 --group=0 -cf "$6" oci-layout index.json manifest.json blobs
}
