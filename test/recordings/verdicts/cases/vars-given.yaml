# netreel run --var word=new
hosts: 1
vars: { word: old }
steps:
  - { host1: "echo ${word}", expect: { stdout: new } }
