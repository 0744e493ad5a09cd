// fork, vfork, exec, wait, process groups, stopping and orphans.

#include <fcntl.h>
#include <pthread.h>
#include <spawn.h>
#include <sys/prctl.h>
#include "report.h"

static char *self;

static void script(const char *name, const char *text) {
  int file = open(name, O_WRONLY | O_CREAT, 0755);
  dprintf(file, text, self);
  close(file);
}

static void *replace(void *unused) { execl(self, "renamed", "from a thread", NULL); }

static void programs(void) {
  volatile int shared = 0;
  int status;
  pid_t child = vfork();
  if (child == 0) {
    shared = 1;
    _exit(3);
  }
  SHOW(shared);
  SHOW(waitpid(child, &status, 0) == child && WEXITSTATUS(status) == 3);
  SHOW(posix_spawn(&child, "missing", NULL, NULL, (char *[]){ "x", NULL }, NULL));
  posix_spawn(&child, self, NULL, NULL, (char *[]){ "x", "spawned", NULL }, (char *[]){ "NAME=\xff", NULL });
  SHOW(wait(NULL) == child);
  script("script", "#!%s one  argument \n");
  script("text", "no program\n");
  IN_CHILD(execl("./script", "ignored", "more", NULL));
  SHOW(execl("./text", "text", NULL));
  SHOW(execl(".", "folder", NULL));
  IN_CHILD(pthread_t thread; pthread_create(&thread, NULL, replace, NULL); pause());
  IN_CHILD(dup2(1, 20); dup3(1, 21, O_CLOEXEC); signal(SIGHUP, SIG_IGN); execl(self, "x", "inherits", NULL));
}

static void jobs(void) {
  int status;
  siginfo_t info;
  pid_t child = fork();
  if (child == 0) for (;;) pause();
  SHOW(setpgid(child, child));
  SHOW(getpgid(child) == child);
  SHOW(waitpid(child, &status, WNOHANG));
  kill(-child, SIGSTOP);
  SHOW(waitpid(-child, &status, WUNTRACED) == child ? status : 0);
  kill(child, SIGCONT);
  SHOW(waitpid(child, &status, WCONTINUED) == child ? status : 0);
  kill(child, SIGKILL);
  SHOW(waitid(P_PID, child, &info, WEXITED | WNOWAIT));
  SHOW(info.si_code * 100 + info.si_status);
  SHOW(kill(child, 0));
  SHOW(wait(&status) == child ? status : 0);
  SHOW(kill(child, 0));
  SHOW(wait(NULL));
  IN_CHILD(SHOW(setsid() == getpid()); SHOW(setsid()); SHOW(getsid(0) == getpid()));
  prctl(PR_SET_CHILD_SUBREAPER, 1);
  pid_t top = getpid();
  IN_CHILD(if (fork() == 0) { while (getppid() != top) usleep(1000); _exit(5); });
  SHOW(wait(&status) > 0 ? status : 0);
  signal(SIGCHLD, SIG_IGN);
  if (fork() == 0) _exit(0);
  SHOW(wait(NULL));
}

int main(int argc, char **argv) {
  if (argc > 1) {
    for (int i = 1; i < argc; i++) printf("[%s]", argv[i]);
    printf(" %d %d %d %d\n", getenv("NAME") ? getenv("NAME")[0] : 0, fcntl(20, F_GETFD), fcntl(21, F_GETFD),
      signal(SIGHUP, SIG_DFL) == SIG_IGN);
    return 0;
  }
  self = argv[0];
  programs();
  jobs();
  return 0;
}
