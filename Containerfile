# A server in a container, with the program that ./release builds:
#
#   ./release linux/amd64 && podman build -t interleave .
#   podman run --name viz -p 8080:8080 -v interleave:/data interleave --base http://HOST:8080/
#
# HOST is the name at which others reach your machine. Without --base, a class would invite to the container's own address.
# Further flags, such as --files on, follow the image's name. With a store in NATS, add --data "".
# Other commands run beside the server: podman exec viz /viz store check --data /data
FROM scratch
ARG TARGETARCH
COPY dist/viz-linux-$TARGETARCH /viz
COPY dist/LICENSE dist/LICENSES-OF-OTHERS /
# dist/data is an empty folder. Uploads of more than 1 MiB wait in /tmp.
COPY --chown=65532:65532 dist/data /data
COPY --chown=65532:65532 dist/data /tmp
USER 65532:65532
VOLUME /data
EXPOSE 8080
ENTRYPOINT ["/viz", "serve", "--addr", ":8080", "--data", "/data"]
