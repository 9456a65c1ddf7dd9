# The packaged application as a container:
#   mvn -pl sample-app -am package
#   docker build -t macula-gossip-sample sample-app
ARG BASE_IMAGE=eclipse-temurin:17-jre
FROM ${BASE_IMAGE}

WORKDIR /app
COPY target/sample-app-*.jar sample-app.jar

# The application binds no privileged port
USER 1000:1000
EXPOSE 8080

# Exec form, so that the JVM is process 1 and receives SIGTERM from `docker stop`
ENTRYPOINT ["java", "-XX:+ExitOnOutOfMemoryError", "-jar", "sample-app.jar"]
