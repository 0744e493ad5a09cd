// The outputs in the table were recorded from bash 5.2.

import { alone, twoContainers } from '../testing.js';

test.each([
  ['a=(x "y z"); a+=(w); a[5]=v; printf "<%s>" "${a[@]}" "${a[*]}" ${#a[@]} ${!a[@]} $a ${a[-1]} ${#a[1]}',
    '<x><y z><w><v><x y z w v><4><0><1><2><5><x><v><3>'],
  ['a=(); set -u; for x in "${a[@]}"; do echo no; done; echo ${#a[@]} "${a[@]:-none}"', '0 none\n'],
  ['a=(1 2 3); i=1; unset "a[0]"; a[i+1]=9; ((a[1]++)); echo ${a[@]} ${a[$i]} $((a[2] * 2)) "${a[@]/#/-}"',
    '3 9 3 18 -3 -9\n'],
  ['declare -A m=([k]=v ["a b"]=c); k=n; m[$k]=1; m[k]+=w; echo ${m[k]} "${m[a b]}" ${m[n]} ${#m[@]}', 'vw c 1 3\n'],
  ['a=(1); f() { local -a a=("$@"); local s=$1; echo ${#a[@]} $s; }; f "x y" z; (a+=(2)); echo ${a[@]}', '2 x y\n1\n'],
  ['h=db:5432; p=(${h//:/ }); echo ${p[1]} ${h/b/x} ${h:0:1} ${h: -2} ${h:1:-1} ${h^^} ${h/%2/3}',
    '5432 dx:5432 d 32 b:543 DB:5432 db:5433\n'],
  ['set -- a b c; v=h; h=1; h+=2; echo "${@:2}" ${!v}', 'b c 12\n'],
  ['IFS=, read -ra p <<< "a,b c"; x="1 2"; printf "<%s>" "${p[@]}" $x', '<a><b c><1><2>'],
  ['mapfile -t l < <(seq 3); echo ${l[2]}; while read n; do s+=$n; done < <(seq 2); echo $s', '3\n12\n'],
  ['x="a b"; [[ $x == a* && ! -z $x ]] && echo 1; [[ $x == "a*" || ( $n -gt 0 ) ]] || echo 2', '1\n2\n'],
  ['[[ 1 || "" && "" ]] && echo 1; [[ a < b && -v PWD ]] && echo 2', '1\n2\n'],
  ['[[ v1.20 =~ ^v([0-9]+)\\.(2|20)$ ]] && echo ${BASH_REMATCH[2]}; [[ ab =~ "a." ]] || echo no', '20\nno\n'],
  ['set -e; for ((i = 0; i < 4; i++)); do ((i == 1)) && continue; echo $i; done; echo $((--i)) $((1--2))',
    '0\n2\n3\n3 3\n'],
  ['echo {1..3} a{b,c}{08..10..2} "{1,2}" {} $\'a\\tb\'', '1 2 3 ab08 ab10 ac08 ac10 {1,2} {} a\tb\n'],
  ['set -euo pipefail; echo $#; false | true || echo ${PIPESTATUS[0]}; trap "echo err" ERR; false; echo no',
    '0\n1\nerr\n'],
  ['false; s=$?; a=1 b=$a; echo $s $b; nosuch &>/dev/null; echo $?', '1 1\n127\n'],
  ['exec 3>&1; x=$(echo out >&3); exec 3>&-; echo a > f; echo $(< f)', 'out\na\n'],
  ['set -- -vp 80 -x z; while getopts :vp: o; do echo "$o" $OPTARG; done; echo $OPTIND', 'v\np 80\n? x\n4\n'],
  ['set -a; echo "A=1; return; A=2" > f; . ./f; printenv A; shopt -s nullglob; echo no*such', '1\n\n'],
])('bash -c %s', (script, stdout) => {
  expect(alone().run('alone', ['bash', '-c', script])).toMatchObject({ stdout, stderr: '' });
});

test.each(['a=(1 2)', 'echo ${a[0]}', 'echo > /dev/tcp/127.0.0.1/80'])('sh refuses %s, as ash does', (script) => {
  expect(alone().run('alone', ['sh', '-c', script]).stderr).toMatch(/syntax error|can't create/);
});

test('an expansion that is too large ends the shell alone', () => {
  expect(alone().run('alone', ['bash', '-c', 'echo {1..99999999999}']).stderr).toContain('out of memory');
});

test('/dev/tcp waits for a port, carries both directions, and closes its connections', () => {
  const lab = twoContainers();
  lab.start('b', ['sh', '-c', 'sleep 1.5; nc -ll -p 7 -e cat']);
  const ran = lab.run('a', ['bash', '-c', `until : < /dev/tcp/172.18.0.3/7; do sleep 1; done
    for word in one two; do exec 3<>/dev/tcp/172.18.0.3/7; echo $word >&3; head -1 <&3; exec 3>&-; done`]);
  expect(ran.stdout).toBe('one\ntwo\n');
  expect(ran.stderr.match(/Connection refused/g)).toHaveLength(2);
});
