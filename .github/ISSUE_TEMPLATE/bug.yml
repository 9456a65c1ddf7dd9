name: Bug report
description: Nodes do not find each other, or a feature does not work
body:
  - type: markdown
    attributes:
      value: |
        **Do not paste your secret or cookie.** Remove `macula.gossip.secret`, `accepted-secrets`, `distribution.cookie` and `distribution.accepted-cookies` from any configuration, command line or environment that you quote. Also remove the variables `MACULA_GOSSIP_SECRET`, `MACULA_GOSSIP_DISTRIBUTION_COOKIE`, `MACULA_COOKIE`, `RELEASE_COOKIE` and `ERLANG_COOKIE`.

        `docs/troubleshooting.md` explains the common log lines. For a vulnerability, see `SECURITY.md`.
  - type: textarea
    id: problem
    attributes:
      label: What happened?
      description: What did you do, and what did you expect?
    validations:
      required: true
  - type: input
    id: versions
    attributes:
      label: Versions
      description: The starter, Spring Boot, Java, the operating system, and Erlang/OTP if you use it.
    validations:
      required: true
  - type: textarea
    id: network
    attributes:
      label: Network
      description: Where does each node run? For example, one machine, a LAN, Docker, Kubernetes or a cloud. Name any firewall, VPN or NAT.
    validations:
      required: true
  - type: textarea
    id: log
    attributes:
      label: The "joined as" line
      description: Each node logs it at start-up. Paste it from both nodes, with any warnings of the starter.
      render: text
  - type: textarea
    id: endpoint
    attributes:
      label: The endpoint's output
      description: The response of `/actuator/gossip` on both nodes. It needs `management.endpoints.web.exposure.include=gossip`.
      render: json
