namespace SimGraph.Hosting.Native.Tracing;

/// <summary>The real system does not let the simulator start or control a process. This ends the run.</summary>
#pragma warning disable CA1064, CA1032 // It never leaves this assembly.
internal sealed class TracingException(string message) : Exception(message);
