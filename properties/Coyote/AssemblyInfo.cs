using Xunit.Sdk;
using Xunit.v3;

// Coyote runs only one thread at a time; engines that run in parallel only slow each other down.
[assembly: Parallelization(Mode = ParallelMode.None)]
