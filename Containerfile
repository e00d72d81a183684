# A server in a container, with the program that ./release builds:
#
#   ./release linux/amd64 && podman build -t interleave . && podman run -p 8080:8080 -v interleave:/data interleave
FROM scratch
ARG TARGETARCH
COPY dist/viz-linux-$TARGETARCH /viz
COPY dist/LICENSE dist/LICENSES-OF-OTHERS /
COPY --chown=65532:65532 dist/data /data
USER 65532:65532
VOLUME /data
EXPOSE 8080
ENTRYPOINT ["/viz"]
CMD ["serve", "--addr", ":8080", "--data", "/data"]
