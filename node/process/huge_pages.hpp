// The kernel frees a killed process's memory before it closes the sockets, and peers start an election only then.
// Huge pages are freed many times faster, so a failover does not get slower as a sale grows.
#pragma once

#include <sys/mman.h>
#include <sys/resource.h>
#include <unistd.h>

#include <cstddef>
#include <initializer_list>
#include <new>

namespace gavel::node {

/// Marks address space for huge pages, and gives it to tcmalloc, which serves later allocations from it. This uses no
/// memory yet. It has no effect with another allocator, or if the system has turned transparent huge pages off.
inline void prefer_huge_pages() {
  constexpr std::size_t kReserved = std::size_t{960} << 20U;  // tcmalloc logs allocations of 1 GiB and more.
  constexpr std::size_t kOrdinary = std::size_t{32} << 20U;   // A small node keeps small pages, and stays small.
  for (const auto resource : {RLIMIT_AS, RLIMIT_DATA})
    if (rlimit limit{}; ::getrlimit(resource, &limit) != 0 || limit.rlim_cur != RLIM_INFINITY) return;
  const auto page = static_cast<std::align_val_t>(::sysconf(_SC_PAGESIZE));
  void* const heap = ::operator new(kReserved, page, std::nothrow);
  if (heap == nullptr) return;
  ::madvise(static_cast<char*>(heap) + kOrdinary, kReserved - kOrdinary, MADV_HUGEPAGE);
  ::operator delete(heap, page);
}

}  // namespace gavel::node
