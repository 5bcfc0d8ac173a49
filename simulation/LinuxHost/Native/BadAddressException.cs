namespace SimGraph.Hosting.Native;

/// <summary>An argument of a system call points to memory that the process cannot access. The call fails with EFAULT.</summary>
#pragma warning disable CA1064, CA1032 // It never leaves the dispatcher.
internal sealed class BadAddressException() : Exception("a system call has a bad address");
