// System V shared memory and semaphores.

#include <sys/sem.h>
#include <sys/shm.h>
#include <time.h>
#include "report.h"

static int step(int set, int index, int change, int flags) {
  return semop(set, &(struct sembuf){ index, change, flags }, 1);
}

int main(void) {
  struct shmid_ds facts;
  int segment = shmget(IPC_PRIVATE, 5000, 0600);
  char *memory = shmat(segment, NULL, 0);
  SHOW(shmctl(segment, IPC_RMID, NULL));
  IN_CHILD(char *again = shmat(segment, NULL, 0); again[4999] = 3;
    shmctl(segment, IPC_STAT, &facts); SHOW(facts.shm_nattch));
  IN_CHILD(*(char *)shmat(segment, NULL, SHM_RDONLY) = 1);
  SHOW(memory[4999]);
  SHOW(shmctl(segment, IPC_STAT, &facts) ?: facts.shm_segsz * 10 + facts.shm_nattch);
  SHOW(shmdt(memory + 4096));
  SHOW(shmdt(memory));
  SHOW(shmctl(segment, IPC_STAT, &facts));
  SHOW(shmget(IPC_PRIVATE, 0, 0600));

  int set = semget(IPC_PRIVATE, 2, 0600);
  SHOW(step(set, 0, -1, IPC_NOWAIT));
  SHOW(step(set, 2, 1, 0));
  SHOW(semtimedop(set, &(struct sembuf){ 0, -1, 0 }, 1, &(struct timespec){ 0, 1000000 }));
  SHOW(semctl(set, 0, SETALL, (unsigned short[]){ 1, 0 }));
  SHOW(semop(set, (struct sembuf[]){ { 0, -1, 0 }, { 1, -1, IPC_NOWAIT } }, 2));
  IN_CHILD(step(set, 0, 5, SEM_UNDO); SHOW(semctl(set, 0, GETVAL)));
  SHOW(semctl(set, 0, GETVAL));
  if (fork() == 0) _exit(step(set, 1, -2, 0) == 0 && step(set, 1, -1, 0) == -1 ? errno : 0);
  while (semctl(set, 1, GETNCNT) == 0) usleep(1000);
  SHOW(step(set, 1, 2, 0));
  while (semctl(set, 1, GETNCNT) == 0 || semctl(set, 1, GETVAL) != 0) usleep(1000);
  SHOW(semctl(set, 0, IPC_RMID));
  int ending;
  wait(&ending);
  SHOW(WEXITSTATUS(ending) == EIDRM);
  return 0;
}
