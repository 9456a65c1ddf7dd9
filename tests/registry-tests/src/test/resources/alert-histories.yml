# For "promtool test rules". Each history checks whether an alert fires at any time in three hours.
rule_files: [alerts.yml]
tests:
  - name: The job succeeds each hour
    interval: 1m
    input_series:
      - series: 'macula_gossip_leader_runs_total{job="gossip", instance="a", method="reports.sendHourly()", outcome="success"}'
        values: 1x29 2x59 3x59 4x59
      - series: 'macula_gossip_leader_runs_total{job="gossip", instance="b", method="reports.sendHourly()", outcome="success"}'
        values: 0x200
    promql_expr_test:
      - expr: count(count_over_time(ALERTS{alertname="LeaderJobHasNoSuccess", alertstate="firing"}[3h]))
        eval_time: 3h
        exp_samples: []
  - name: The first run comes 59 minutes after the first deployment
    interval: 1m
    input_series:
      - series: 'macula_gossip_leader_runs_total{job="gossip", instance="a", method="reports.sendHourly()", outcome="success"}'
        values: 0x58 1x59 2x59 3x59
    promql_expr_test:
      - expr: count(count_over_time(ALERTS{alertname="LeaderJobHasNoSuccess", alertstate="firing"}[3h]))
        eval_time: 3h
        exp_samples: []
  - name: A follower takes over
    interval: 1m
    input_series:
      - series: 'macula_gossip_leader_runs_total{job="gossip", instance="a", method="reports.sendHourly()", outcome="success"}'
        values: 0x29 1x39 stale
      - series: 'macula_gossip_leader_runs_total{job="gossip", instance="b", method="reports.sendHourly()", outcome="success"}'
        values: 0x89 1x59 2x59
    promql_expr_test:
      - expr: count(count_over_time(ALERTS{alertname="LeaderJobHasNoSuccess", alertstate="firing"}[3h]))
        eval_time: 3h
        exp_samples: []
  - name: A new instance succeeds before its first scrape
    interval: 1m
    input_series:
      - series: 'macula_gossip_leader_runs_total{job="gossip", instance="a", method="reports.sendHourly()", outcome="success"}'
        values: 0x29 1x39 stale
      - series: 'macula_gossip_leader_runs_total{job="gossip", instance="b", method="reports.sendHourly()", outcome="success"}'
        values: _x90 1x59 2x59
    promql_expr_test:
      - expr: count(count_over_time(ALERTS{alertname="LeaderJobHasNoSuccess", alertstate="firing"}[3h]))
        eval_time: 3h
        exp_samples: []
  - name: An instance restarts at the same address
    interval: 1m
    input_series:
      - series: 'macula_gossip_leader_runs_total{job="gossip", instance="a", method="reports.sendHourly()", outcome="success"}'
        values: 5x29 6x19 0x39 1x59 2x59
    promql_expr_test:
      - expr: count(count_over_time(ALERTS{alertname="LeaderJobHasNoSuccess", alertstate="firing"}[3h]))
        eval_time: 3h
        exp_samples: []
  - name: The job only fails, and another one succeeds
    interval: 1m
    input_series:
      - series: 'macula_gossip_leader_runs_total{job="gossip", instance="a", method="reports.sendHourly()", outcome="success"}'
        values: 0x200
      - series: 'macula_gossip_leader_runs_total{job="gossip", instance="a", method="reports.sendHourly()", outcome="failure"}'
        values: 0+1x200
      - series: 'macula_gossip_leader_runs_total{job="gossip", instance="a", method="archive.purge()", outcome="success"}'
        values: 0+1x200
    promql_expr_test:
      - expr: count(count_over_time(ALERTS{alertname="LeaderJobHasNoSuccess", alertstate="firing"}[3h]))
        eval_time: 3h
        exp_samples: [{labels: "{}", value: 1}]
  - name: All instances are down
    interval: 1m
    input_series:
      - series: 'macula_gossip_leader_runs_total{job="gossip", instance="a", method="reports.sendHourly()", outcome="success"}'
        values: 0x29 1x9 stale
    promql_expr_test:
      - expr: count(count_over_time(ALERTS{alertname="LeaderJobHasNoSuccess", alertstate="firing"}[3h]))
        eval_time: 3h
        exp_samples: [{labels: "{}", value: 1}]
  - name: The job stops, with honor_labels
    interval: 1m
    input_series:
      - series: 'macula_gossip_leader_runs_total{job="reports.sendHourly()", instance="a", method="reports.sendHourly()", outcome="success"}'
        values: 0x29 1x170
    promql_expr_test:
      - expr: count(count_over_time(ALERTS{alertname="LeaderJobHasNoSuccess", alertstate="firing"}[3h]))
        eval_time: 3h
        exp_samples: [{labels: "{}", value: 1}]
  - name: An instance is away for a minute
    interval: 1m
    input_series:
      - series: 'up{job="gossip", service="orders", instance="a"}'
        values: 1x200
      - series: 'up{job="gossip", service="orders", instance="b"}'
        values: 1x200
      - series: 'up{job="gossip", service="orders", instance="c"}'
        values: 1x9 0 1x190
    promql_expr_test:
      - expr: count(count_over_time(ALERTS{alertname="TooFewInstances", alertstate="firing"}[3h]))
        eval_time: 3h
        exp_samples: []
  - name: An instance leaves the list
    interval: 1m
    input_series:
      - series: 'up{job="gossip", service="orders", instance="a"}'
        values: 1x200
      - series: 'up{job="gossip", service="orders", instance="b"}'
        values: 1x200
      - series: 'up{job="gossip", service="orders", instance="c"}'
        values: 1x9 stale
    promql_expr_test:
      - expr: count(count_over_time(ALERTS{alertname="TooFewInstances", alertstate="firing"}[3h]))
        eval_time: 3h
        exp_samples: [{labels: "{}", value: 1}]
  - name: No instance is listed
    interval: 1m
    input_series:
      - series: 'up{job="other"}'
        values: 1x200
    promql_expr_test:
      - expr: count(count_over_time(ALERTS{alertname="TooFewInstances", alertstate="firing"}[3h]))
        eval_time: 3h
        exp_samples: [{labels: "{}", value: 1}]
  - name: A node has no problem
    interval: 1m
    input_series:
      - series: macula_gossip_problems
        values: 0x200
    promql_expr_test:
      - expr: count(count_over_time(ALERTS{alertname="Inline", alertstate="firing"}[3h]))
        eval_time: 3h
        exp_samples: []
  - name: A node has a problem
    interval: 1m
    input_series:
      - series: macula_gossip_problems
        values: 0x9 1x190
    promql_expr_test:
      - expr: count(count_over_time(ALERTS{alertname="Inline", alertstate="firing"}[3h]))
        eval_time: 3h
        exp_samples: [{labels: "{}", value: 1}]
  - name: A deployment stops two nodes, and restarts one that had seen a crash
    interval: 1m
    input_series:
      - series: 'macula_gossip_departures_total{cluster="default", instance="a", graceful="true"}'
        values: 0x29 1 2 0x150
      - series: 'macula_gossip_departures_total{cluster="default", instance="a", graceful="false"}'
        values: 1x31 0x150
    promql_expr_test:
      - expr: count(count_over_time(ALERTS{alertname="NodeCrashed", alertstate="firing"}[3h]))
        eval_time: 3h
        exp_samples: []
  - name: The first node crashes
    interval: 1m
    input_series:
      - series: 'macula_gossip_departures_total{cluster="default", instance="a", graceful="true"}'
        values: 0x180
      - series: 'macula_gossip_departures_total{cluster="default", instance="a", graceful="false"}'
        values: 0x29 1x150
    promql_expr_test:
      - expr: count(count_over_time(ALERTS{alertname="NodeCrashed", alertstate="firing"}[3h]))
        eval_time: 3h
        exp_samples: [{labels: '{}', value: 1}]
