# A node in a container. From the root of a clone:  docker build -f deploy/docker/Dockerfile -t mesohub -t mesohub:0.5.0 .
# Then:  docker run -p 8080:8080 -v mesohub:/var/lib/mesohub mesohub
ARG JRE_IMAGE=eclipse-temurin:25-jre

FROM maven:3.10-eclipse-temurin-25 AS build
WORKDIR /src
COPY pom.xml LICENSE NOTICE ./
COPY .mvn .mvn
COPY docs docs
COPY src src
RUN mvn -B -ntp -q package -DskipTests -Dspotless.check.skip

FROM ${JRE_IMAGE}
RUN useradd --system --uid 10001 --home-dir /var/lib/mesohub mesohub && install -d -m 750 -o mesohub /var/lib/mesohub
COPY --from=build /src/target/mesohub.jar /opt/mesohub/mesohub.jar
COPY LICENSE NOTICE /opt/mesohub/
COPY deploy/docker/mesohub /usr/local/bin/mesohub
# An AppCDS archive, which halves the start-up time.
RUN java -Xlog:disable -XX:ArchiveClassesAtExit=/opt/mesohub/mesohub.jsa -jar /opt/mesohub/mesohub.jar serve --training 2>/tmp/training.log \
  || { cat /tmp/training.log >&2; exit 1; }
USER 10001
WORKDIR /var/lib/mesohub
VOLUME /var/lib/mesohub
EXPOSE 8080
# The heap follows the container's memory. Out of memory, the node exits with 3, for the restart policy to act on.
# The limits for inlining let the optimizing compiler finish sooner. Without the option for Unsafe, the JVM warns of libraries.
# Its other warnings, such as that of an outdated archive, go to standard error instead of into a command's output.
ENV JAVA_TOOL_OPTIONS="-XX:+ExitOnOutOfMemoryError -XX:MaxRAMPercentage=50 --sun-misc-unsafe-memory-access=allow \
-XX:MaxInlineLevel=6 -XX:FreqInlineSize=100 -XX:InlineSmallCode=700 \
-Xlog:disable -Xlog:all=warning:stderr -Xshare:auto -XX:SharedArchiveFile=/opt/mesohub/mesohub.jsa"
HEALTHCHECK --interval=5s --timeout=6s --start-period=90s \
  CMD ["bash", "-c", "exec 3<>/dev/tcp/127.0.0.1/8080 && printf 'GET /health/live HTTP/1.0\\r\\n\\r\\n' >&3 && head -1 <&3 | grep -q ' 200 '"]
ENTRYPOINT ["mesohub"]
