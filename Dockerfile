# Wavetank for systems other than Debian. docs/install.md shows how to build and run this image.
ARG BASE=debian:12

FROM ${BASE} AS build
COPY --from=mambaorg/micromamba:2 /bin/micromamba /usr/local/bin/
COPY . /src
RUN /src/dev package --quick

FROM ${BASE}
COPY --from=build /src/build/package/*.deb /tmp/
# The further packages are for `wavetank test` and for the report's job graph.
RUN apt-get update \
 && apt-get install --yes --no-install-recommends /tmp/wavetank_*.deb \
      default-jdk-headless maven iproute2 libseccomp2 graphviz \
 && rm -rf /tmp/*.deb /var/lib/apt/lists/*
WORKDIR /work
ENTRYPOINT ["wavetank"]
