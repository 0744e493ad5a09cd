graph [
  node [ id 0 label "West" ]
  node [ id 1 label "East" ]
  edge [ source 0 target 1 latency "20 ms" ]
]
