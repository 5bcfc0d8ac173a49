namespace SimGraph.Coyote.Tests.Harness;

/// <summary>Where Coyote may switch between tasks in this test assembly.</summary>
internal static class CoyoteMode
{
    /// <summary>Whether field accesses are scheduling points too.</summary>
    internal static bool MemoryAccesses => true;

    /// <summary>
    /// The schedule count of each scenario is divided by this number: schedules are longer here, and the ordinary Coyote tests run the full
    /// count.
    /// </summary>
    internal static int SchedulesDivisor => 6;
}
