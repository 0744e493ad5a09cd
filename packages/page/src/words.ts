// The page's own words in both languages. What people type (docker, names of faults and of tables) stays as it is
// typed.

import { signal } from '@preact/signals';

const ENGLISH = {
  events: 'Events', packets: 'Packets', tables: 'Tables', terminal: 'Terminal', map: 'Map',
  outline: 'Hosts and containers',
  play: 'Play', pause: 'Pause', earlier: 'Step back', later: 'Step forward', speed: 'Speed', moment: 'Moment',
  compare: 'Compare', live: 'Live', recorded: 'Recorded', reading: 'Reading …',
  fork: 'Fork from here', cut: 'Cut', copy: 'Copy', run: 'Run', filter: 'Filter', runs: 'Runs',
  theme: 'Dark or light', loss: 'Loss', delay: 'Delay', power: 'Power loss', freeze: 'Freeze', isolate: 'Isolate',
  kill: 'Kill', restart: 'Restart', pauseContainer: 'Pause', image: 'Image', network: 'Network',
  status: 'Status', ports: 'Ports', faults: 'Faults', noFaults: 'No active faults.', noPower: 'no power', lost: 'Lost',
  nothingLost: 'No packet was lost in the last half second.', lostOnly: 'Lost only', hops: 'Hops', because: 'Because',
  chooseLine: 'Select a line to see what led to it.',
  chooseOnMap: 'Select a host or a container. Press C and draw a line between hosts to cut them apart.',
  drawLine: 'Draw a line between hosts.',
  executing: 'Re-executing the run to see its packets…',
  forkFirst: 'A recorded run does not change. Fork it at this moment, then run the command in the new lab.',
  noTerminal: 'Select a container of a live lab to open a terminal in it.',
  pastShell: 'Runs a read-only command, such as docker ps, on the host as it was at this moment.',
  noPackets: 'No packets in the last half second.', inner: 'Show inner networks', more: 'More',
  since: 'Compared with', same: 'no difference', changed: 'changed', failedChecks: 'Failed checks',
  commandLine: 'Command',
  violation: 'Violation', client: 'client', checker: 'checker', impossible: 'impossible answer',
  okOperation: 'succeeded', unknownOperation: 'no answer: may take effect at any later time',
  failedOperation: 'failed', notToScale: 'Time runs to the right, not to scale.',
  captureHint: 'Save what crossed the underlay in the shown time, for Wireshark',
  gone: 'The server does not answer. Is netreel still running?', findings: 'Findings',
  reach: 'Reach', probe: 'Probe this moment', probing: 'Sending probes…', portOpen: 'open', portClosed: 'closed',
  portUnknown: 'unknown', noPorts: 'Nothing listens at this moment.',
  chooseCell: 'Rows are senders, columns are listening ports. Choose a cell to see what decides.',
  narrow: 'More are left out: narrow the filter.',
  hosts: 'Hosts', details: 'Details', logs: 'Logs', close: 'Close', empty: 'Nothing to show.', up: 'up', real: 'real',
  noNetwork: 'no network', lift: 'Lift', resume: 'Unpause', stepTo: 'Step to the next', namespace: 'Namespace',
  useFilter: 'Use the filter to find them.', chooseContainer: 'Select a container to see its logs.',
  commands: 'Commands', containers: 'Containers', output: 'Output', gossip: 'Gossip', addresses: 'Addresses',
  forwarding: 'Forwarding', messages: 'Messages', frames: 'Frames',
  balancer: 'balancer', virtualAddress: 'Virtual IP', backends: 'Backends', replicas: 'Replicas', scale: 'Scale',
  thisRun: 'This run', firstDifference: 'First difference', equalHistories: 'Both histories are identical.',
  export: 'Export', exportHint: 'Save the commands and faults of this run as a scenario', saveScenario: 'Save scenario',
  scenarioLeftOut: 'The scenario is left out, as it holds a secret.',
  noSearches: 'No search yet. Start one with:', schedules: 'Schedules', running: 'Running', finished: 'Finished',
  interrupted: 'Interrupted', aborted: 'Aborted', knownBug: 'Known bug', enough: 'Enough to reproduce it',
  noKnownBug: 'None: it also fails with all known bugs fixed.', open: 'Open', runIt: 'Run it',
  whenLikely: 'When did it become likely?', likelyHint: 'Share of random futures that fail, by when they branch off:',
  preparing: 'Re-executing the past for this fork…', ended: 'The shell has ended.', offline: 'Disconnected',
  leaveShell: 'Shift+Tab leaves the terminal.', reopen: 'If the lab is down, this opens its recording:',
  notInReport: 'Not in this report. Open the run with netreel console.',
} as const;

export type Word = keyof typeof ENGLISH;

const KOREAN: Readonly<Record<Word, string>> = {
  events: '이벤트', packets: '패킷', tables: '테이블', terminal: '터미널', map: '맵', outline: '호스트와 컨테이너',
  play: '재생', pause: '일시 정지', earlier: '이전 단계', later: '다음 단계', speed: '속도', moment: '시점',
  compare: '비교', live: '실시간', recorded: '기록', reading: '읽는 중 …',
  fork: '여기서 포크', cut: '끊기', copy: '복사', run: '실행', filter: '필터', runs: '실행 목록',
  theme: '다크/라이트', loss: '손실', delay: '지연', power: '전원 차단', freeze: '멈춤', isolate: '격리',
  kill: '강제 종료', restart: '재시작', pauseContainer: '일시 정지', image: '이미지', network: '네트워크',
  status: '상태', ports: '포트', faults: '장애', noFaults: '현재 장애가 없습니다.', noPower: '전원 없음', lost: '손실',
  nothingLost: '최근 0.5초 동안 손실된 패킷이 없습니다.', lostOnly: '손실만', hops: '홉', because: '원인',
  chooseLine: '줄을 선택하면 원인이 표시됩니다.',
  chooseOnMap: '호스트나 컨테이너를 선택하세요. C 키를 누르고 호스트 사이에 선을 그으면 연결이 끊어집니다.',
  drawLine: '호스트 사이에 선을 그으세요.',
  executing: '패킷을 보기 위해 실행을 재현하는 중 …',
  forkFirst: '기록된 실행은 바뀌지 않습니다. 이 시점부터 이어지는 랩을 시작한 다음 거기서 명령을 실행하세요.',
  noTerminal: '터미널을 열려면 실행 중인 랩의 컨테이너를 선택하세요.',
  pastShell: '이 시점에 호스트에서 입력한 명령입니다. 예: docker ps. 상태를 바꾸는 명령은 거부됩니다.',
  noPackets: '최근 0.5초 동안 패킷이 없습니다.', inner: '내부 네트워크 표시', more: '더 보기',
  since: '비교 대상', same: '차이 없음', changed: '변경됨', failedChecks: '실패한 검사', commandLine: '명령',
  captureHint: '표시된 시간 동안 언더레이를 지나간 프레임을 Wireshark용으로 저장',
  gone: '서버가 응답하지 않습니다. netreel이 실행 중인지 확인하세요.', findings: '발견 항목',
  reach: '도달성', probe: '이 시점 조사', probing: '프로브 전송 중…', portOpen: '열림', portClosed: '닫힘',
  portUnknown: '알 수 없음', noPorts: '이 시점에 수신 대기 중인 포트가 없습니다.',
  chooseCell: '행은 발신자, 열은 수신 대기 포트입니다. 셀을 선택하면 결정 요인이 표시됩니다.',
  narrow: '일부가 생략되었습니다. 필터를 좁히세요.',
  hosts: '호스트', details: '세부 정보', logs: '로그', close: '닫기', empty: '표시할 내용이 없습니다.', up: '가동 중', real: '실제',
  noNetwork: '네트워크 없음', lift: '해제', resume: '재개', stepTo: '이동 기준', namespace: '네임스페이스',
  useFilter: '필터로 찾을 수 있습니다.', chooseContainer: '로그를 보려면 컨테이너를 선택하세요.',
  commands: '명령', containers: '컨테이너', output: '출력', gossip: '가십', addresses: '주소',
  forwarding: '포워딩', messages: '메시지', frames: '프레임',
  balancer: '로드 밸런서', virtualAddress: '가상 IP', backends: '백엔드', replicas: '레플리카', scale: '스케일',
  thisRun: '현재 실행', firstDifference: '첫 번째 차이', equalHistories: '두 기록이 동일합니다.',
  export: '내보내기', exportHint: '이 실행의 명령과 장애를 시나리오로 저장', saveScenario: '시나리오 저장',
  scenarioLeftOut: '시나리오에 비밀 값이 있어 제외했습니다.',
  noSearches: '아직 탐색이 없습니다. 다음 명령으로 시작하세요:', schedules: '스케줄', running: '실행 중', finished: '완료',
  interrupted: '중단됨', aborted: '비정상 종료', knownBug: '알려진 버그', enough: '최소 재현 조건',
  noKnownBug: '없음: 알려진 버그를 모두 수정해도 실패합니다.', open: '열기', runIt: '다시 실행',
  whenLikely: '언제 가능성이 높아졌나요?', likelyHint: '분기 시점별로 실패한 무작위 실행의 비율:',
  preparing: '포크를 위해 과거를 재현하는 중 …', ended: '셸이 종료되었습니다.', offline: '연결 끊김',
  leaveShell: 'Shift+Tab 키로 터미널에서 나갑니다.', reopen: '랩이 종료되었다면 다음 명령으로 기록을 여세요:',
  violation: '위반', client: '클라이언트', checker: '검사기', impossible: '불가능한 응답',
  okOperation: '성공', unknownOperation: '응답 없음: 이후 언제든 반영될 수 있음',
  failedOperation: '실패', notToScale: '시간은 오른쪽으로 흐르며 간격은 실제와 비례하지 않습니다.',
  notInReport: '이 보고서에는 없습니다. netreel console 명령으로 실행을 여세요.',
};

export type Language = 'en' | 'ko';

const chosen = localStorage.getItem('language') as Language | null;
export const language = signal<Language>(chosen ?? (navigator.language.startsWith('ko') ? 'ko' : 'en'));

export const t = (word: Word): string => (language.value === 'ko' ? KOREAN : ENGLISH)[word];
export const count = (value: number): string => value.toLocaleString(language.value);

/** `12.500 s`. */
export const seconds = (ns: number, digits = 3): string => `${(ns / 1e9).toFixed(digits)} s`;
/** `12.5s`, to the nanosecond, as commands take it. */
export const typed = (ns: number): string => `${(ns / 1e9).toFixed(9).replace(/0+$/, '').replace(/\.$/, '')}s`;
