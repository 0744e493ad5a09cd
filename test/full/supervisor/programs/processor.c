// Prints the processor's name and whether it has x86-64-v2 and v3, as CPUID tells them.

#include <cpuid.h>
#include <stdio.h>

int main(void) {
  unsigned name[13] = { 0 };
  for (int i = 0; i < 3; i++) __cpuid(0x80000002 + i, name[4 * i], name[4 * i + 1], name[4 * i + 2], name[4 * i + 3]);
  printf("%s: %d %d\n", (char *)name, !!__builtin_cpu_supports("x86-64-v2"), !!__builtin_cpu_supports("x86-64-v3"));
}
