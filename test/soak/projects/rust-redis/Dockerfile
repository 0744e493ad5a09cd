FROM rust:1 AS build
COPY main.rs .
RUN rustc -O -C target-feature=+crt-static -o /app main.rs

FROM scratch
COPY --from=build /app /app
CMD ["/app"]
