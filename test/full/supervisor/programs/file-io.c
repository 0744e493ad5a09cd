// Reading, writing and copying through descriptors.

#include <fcntl.h>
#include <linux/aio_abi.h>
#include <pthread.h>
#include <sys/ioctl.h>
#include <sys/sendfile.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/uio.h>
#include "report.h"

static char buffer[300000];

static long size_of(int file) {
  struct stat status;
  fstat(file, &status);
  return status.st_size;
}

static void files(void) {
  int file = open("a", O_RDWR | O_CREAT | O_EXCL, 0644), twin = dup(file), count;
  struct iovec parts[] = { { "ab", 2 }, { "", 0 }, { "cde", 3 } };
  SHOW(open("a", O_RDWR | O_CREAT | O_EXCL, 0644));
  SHOW(writev(file, parts, 3));
  SHOW(lseek(twin, 0, SEEK_CUR));
  SHOW(lseek(file, -9, SEEK_END));
  SHOW(pwrite(file, "z", 1, 200000));
  SHOW(pread(file, buffer, sizeof buffer, 0));
  SHOW(buffer[4] + buffer[70000] + buffer[200000]);
  SHOW(pread(file, buffer, 1, -1));
  SHOW(read(file, NULL, 5));
  SHOW(ioctl(file, FIONREAD, &count) + count);
  SHOW(ioctl(file, TCGETS, buffer));
  SHOW(ftruncate(file, 3) + ftruncate(file, 100000));
  SHOW(pread(file, buffer, 5, 0) + buffer[3]);
  SHOW(fallocate(file, 0, 0, 1 << 20) + size_of(file));
  SHOW(fallocate(file, FALLOC_FL_PUNCH_HOLE | FALLOC_FL_KEEP_SIZE, 0, 2) + pread(file, buffer, 3, 0) + buffer[1]);
  SHOW(pwrite(file, "far", 3, 3L << 30) + size_of(file));
  SHOW(fcntl(twin, F_SETFL, O_APPEND | O_NONBLOCK) + fcntl(file, F_GETFL));
  SHOW(ftruncate(file, 2) + write(file, "end", 3) + size_of(file));
  SHOW(unlink("a") + write(file, "!", 1) + size_of(twin));
  SHOW(fcntl(file, F_DUPFD_CLOEXEC, 50) + fcntl(50, F_GETFD));
  SHOW(dup2(file, file) - file);
  SHOW(dup3(file, file, 0));
  SHOW(write(open("b", O_RDONLY | O_CREAT, 0644), "x", 1));
  SHOW(read(open("b", O_PATH), buffer, 1));
  SHOW(read(open(".", O_RDONLY), buffer, 1));
  SHOW(close_range(3, ~0U, 0) + close(50));
}

static void copies(void) {
  int from = open("from", O_RDWR | O_CREAT, 0644), to = open("to", O_RDWR | O_CREAT, 0644), ends[2];
  off_t offset = 10;
  memset(buffer, 'x', sizeof buffer);
  write(from, buffer, sizeof buffer);
  pipe(ends);
  SHOW(sendfile(to, from, &offset, 1 << 30) + offset);
  offset = 0;
  SHOW(copy_file_range(from, &offset, to, NULL, 100, 0) + size_of(to));
  SHOW(splice(from, &offset, ends[1], NULL, 50, 0) + offset);
  SHOW(splice(ends[0], NULL, to, NULL, 999, 0) + size_of(to));
  SHOW(splice(ends[0], NULL, to, NULL, 999, SPLICE_F_NONBLOCK));
  SHOW(splice(from, NULL, to, NULL, 1, 0));
}

static void pipes(void) {
  int ends[2], count, total = 0;
  pipe(ends);
  SHOW(fcntl(ends[0], F_GETFL) * 10 + fcntl(ends[1], F_GETFL));
  SHOW(lseek(ends[0], 0, SEEK_SET));
  SHOW(fcntl(ends[1], F_SETPIPE_SZ, 5000));
  if (fork() == 0) _exit(write(ends[1], buffer, sizeof buffer) != sizeof buffer);
  close(ends[1]);
  while ((count = read(ends[0], buffer, 7000)) > 0) total += count;
  SHOW(wait(&count) > 0 ? total + count : 0);
  IN_CHILD(pipe(ends); close(ends[0]); write(ends[1], "x", 1));

  SHOW(mkfifo("fifo", 0600));
  SHOW(open("fifo", O_WRONLY | O_NONBLOCK));
  if (fork() == 0) _exit(write(open("fifo", O_WRONLY), "named", 5));
  int named = open("fifo", O_RDONLY);
  SHOW(wait(&count) > 0 && ioctl(named, FIONREAD, &count) == 0 ? count : 0);
  SHOW(read(named, buffer, 99));
  SHOW(read(named, buffer, 99));
}

static void devices(void) {
  SHOW(read(open("/dev/null", O_RDONLY), buffer, 9));
  SHOW(read(open("/dev/zero", O_RDONLY), buffer, 9) + buffer[8]);
  SHOW(read(open("/dev/urandom", O_RDONLY), buffer, 999));
  SHOW(write(open("/dev/full", O_WRONLY), buffer, 9));
  SHOW(write(open("/dev/null", O_WRONLY | O_TRUNC | O_CREAT, 0644), buffer, 9));
  sprintf(buffer, "/dev/fd/%d", open("from", O_RDONLY));
  unlink("from");
  SHOW(size_of(open(buffer, O_RDONLY)));
}

static void *collect(void *context) {
  SHOW(syscall(SYS_io_getevents, context, 1, 1, buffer, NULL));
  return NULL;
}

static void asynchronous(void) {
  aio_context_t context = 0;
  struct io_event event;
  struct iocb request = { .aio_data = 7, .aio_lio_opcode = IOCB_CMD_PWRITE, .aio_buf = (long)"later", .aio_nbytes = 5,
    .aio_offset = 10, .aio_fildes = open("later", O_RDWR | O_CREAT, 0644) };
  SHOW(syscall(SYS_io_setup, 8, &context) + syscall(SYS_io_submit, context, 1, &(struct iocb *){ &request }));
  SHOW(syscall(SYS_io_getevents, context, 1, 1, &event, NULL) + event.data + event.res + size_of(request.aio_fildes));
  SHOW(syscall(SYS_io_getevents, context, 1, 1, &event, &(struct timespec){ 0, 1000 }));
  pthread_t collector;
  pthread_create(&collector, NULL, collect, (void *)context);
  usleep(1000);
  SHOW(syscall(SYS_io_destroy, context) + pthread_join(collector, NULL));
}

int main(void) {
  files();
  copies();
  pipes();
  devices();
  asynchronous();
}
