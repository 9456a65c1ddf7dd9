version: 2
updates:
  - package-ecosystem: maven
    directories: [/, /benchmarks/comparison]
    schedule:
      interval: weekly
    ignore:
      # Later versions do not run on JDK 17
      - dependency-name: com.google.errorprone:*
  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: weekly
