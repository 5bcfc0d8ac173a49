namespace SimGraph.Coyote.Tests.Harness;

/// <summary>Where Coyote may switch between tasks in this test assembly.</summary>
internal static class CoyoteMode
{
    /// <summary>Whether field accesses are scheduling points too.</summary>
    internal static bool MemoryAccesses => false;

    /// <summary>The schedule count of each scenario is divided by this number.</summary>
    internal static int SchedulesDivisor => 1;
}
