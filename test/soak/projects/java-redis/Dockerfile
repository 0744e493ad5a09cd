FROM eclipse-temurin:17-jre
ARG CLASSES
COPY $CLASSES /app
ENTRYPOINT ["java", "-cp", "/app", "Inventory"]
