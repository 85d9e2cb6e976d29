# `make image` builds this file, with the root of the source tree as its context. BASE is an image of Debian 12 or 13.
ARG BASE=docker.io/library/debian:13-slim
ARG MICROMAMBA=docker.io/mambaorg/micromamba:2

FROM $MICROMAMBA AS toolchain
USER root
COPY tools/package/install-toolchain /
RUN /install-toolchain /opt/toolchain && rm -rf "${MAMBA_ROOT_PREFIX:?}/pkgs"

FROM $BASE AS builder
COPY --from=toolchain /opt/toolchain /opt/toolchain
RUN echo /opt/toolchain/gcc/lib >/etc/ld.so.conf.d/00-toolchain.conf && ldconfig
ENV PATH=/opt/toolchain/bin:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
WORKDIR /usr/src/gavel
COPY tools/install-packages tools/packages.txt tools/

# `make demo` and `make lab` use the next three stages, which hold the quick build of the bus.
FROM builder AS lab-source
RUN tools/install-packages tools/packages.txt programs quick-compiler lab lab-image && apt-get clean && rm -rf /var/lib/apt/lists/*
COPY CMakeLists.txt CMakePresets.json Makefile ./
COPY common common
COPY node node
COPY client client
COPY tools tools
ENTRYPOINT ["tini", "-s", "--", "tools/cluster/cluster"]

# Without Buildx, Docker has no cache mounts, and builds every stage before its target.
FROM lab-source AS lab-without-buildx
ARG JOBS=""
RUN CCACHE_DISABLE=1 env -u JOBS make bus ${JOBS:+JOBS=$JOBS} && rm -rf build/quick
ENV LANG=C.UTF-8 IN_LAB_IMAGE=1

FROM lab-source AS lab
ARG JOBS=""
RUN --mount=type=cache,id=gavel-ccache,target=/var/cache/ccache \
    CCACHE_DIR=/var/cache/ccache env -u JOBS make bus ${JOBS:+JOBS=$JOBS} && rm -rf build/quick
ENV LANG=C.UTF-8 IN_LAB_IMAGE=1

# A build context named "packages" replaces this stage with a folder of prebuilt packages.
FROM builder AS packages
RUN tools/install-packages tools/packages.txt programs documents package
COPY . .
# A desktop's virtual machine often has many cores and little memory, so by default each compiler gets 2.5 GB.
ARG JOBS=""
RUN --mount=type=cache,id=gavel-ccache,target=/var/cache/ccache \
    jobs=$(awk -v cores="$(nproc)" '/^MemTotal/ { n = int($2 / 2500000); print (n < 1 ? 1 : n < cores ? n : cores) }' /proc/meminfo) && \
    CCACHE_DIR=/var/cache/ccache make package JOBS="${JOBS:-$jobs}" && \
    mv build/package/*.deb / && rm -r build

FROM $BASE
# The user's ID is fixed, so that a newer image can use an existing volume.
RUN groupadd --system --gid 999 gavel && useradd --system --uid 999 --gid gavel --create-home gavel && \
    install -d -o gavel -g gavel -m 700 /var/lib/gavel-house ~gavel/.ssh && \
    apt-get update -q && DEBIAN_FRONTEND=noninteractive apt-get install -y -q --no-install-recommends \
      ca-certificates caddy curl fonts-noto-core fonts-symbola fonts-wqy-microhei libvips-tools nano openssh-client restic tini && \
    apt-get clean && rm -rf /var/lib/apt/lists/*
COPY --from=packages /gavel*.deb /tmp/packages/
RUN apt-get update -q && DEBIAN_FRONTEND=noninteractive apt-get install -y -q --no-install-recommends /tmp/packages/*.deb && \
    apt-get clean && rm -rf /var/lib/apt/lists/* /tmp/packages
COPY --chmod=755 tools/package/container/gavel-* /usr/local/bin/

# Without root, all programs share one user. GAVEL_IN_CONTAINER makes that only advice in gavel health --production.
ENV HOME=/home/gavel LANG=C.UTF-8 GAVEL_IN_CONTAINER=1
USER 999:999
WORKDIR /home/gavel
VOLUME /var/lib/gavel-house
EXPOSE 80 443 7480
HEALTHCHECK --interval=15s --timeout=15s --start-period=2m CMD ["gavel-healthcheck"]
# gavel serve reaps only its own children, so tini reaps those that a backup command leaves behind.
ENTRYPOINT ["tini", "--"]
CMD ["gavel-start-house"]
