// What the test programs need of their architecture.

#include <ucontext.h>

#ifdef __x86_64__

#include <cpuid.h>
#include <x86intrin.h>

// Makes a system call while `kept` lies in a vector register, and returns what lies there afterwards.
static long callKeeping(long kept, long number, long first, long second) {
  asm volatile("movq %0, %%xmm7; syscall; movq %%xmm7, %0" : "+r"(kept), "+a"(number) : "D"(first), "S"(second)
    : "rcx", "r11", "xmm7", "memory");
  return kept;
}

static void clearKept(void) { asm volatile("pxor %%xmm7, %%xmm7" ::: "xmm7"); }

static long invalidInstruction(void) {
  long result;
  asm volatile("ud2" : "=a"(result));
  return result;
}

static void skipInvalidInstruction(ucontext_t *context, long result) {
  context->uc_mcontext.gregs[REG_RIP] += 2;
  context->uc_mcontext.gregs[REG_RAX] = result;
}

static long counter(void) { return __rdtsc(); }

static long hardwareRandom(void) {
  unsigned a, b, c, d;
  long number = 0;
  __cpuid(1, a, b, c, d);
  if (c & bit_RDRND) asm volatile("1: rdrand %0; jnc 1b" : "=r"(number));
  return number;
}

#else

#define MRS(name) ({ long value; asm volatile("mrs %0, " #name : "=r"(value) :: "cc"); value; })

// The same, also with x7, which ptrace hides during a call. Returns 0 if the two differ.
static long callKeeping(long kept, long number, long first, long second) {
  register long x0 asm("x0") = first, x1 asm("x1") = second, x7 asm("x7") = kept, x8 asm("x8") = number;
  asm volatile("fmov d7, x7; svc 0; fmov x1, d7" : "+r"(x0), "+r"(x1), "+r"(x7) : "r"(x8) : "v7", "memory");
  return x1 == x7 ? x1 : 0;
}

static void clearKept(void) { asm volatile("movi d7, 0; mov x7, 0" ::: "v7", "x7"); }

static long invalidInstruction(void) {
  register long result asm("x0");
  asm volatile("udf 0" : "=r"(result));
  return result;
}

static void skipInvalidInstruction(ucontext_t *context, long result) {
  context->uc_mcontext.pc += 4;
  context->uc_mcontext.regs[0] = result;
}

static long counter(void) { return MRS(cntvct_el0); }

// RNDR, without asking whether the processor has it.
static long hardwareRandom(void) { return MRS(s3_3_c2_c4_0); }

#endif
