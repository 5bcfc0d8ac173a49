namespace SimGraph.Coyote.Tests.Engine;

/// <summary>Where this program's schedules can change over.</summary>
internal static class CoyoteMode
{
    /// <summary>True if it is at accesses to fields, too.</summary>
    internal static bool MemoryAccesses => false;

    /// <summary>Of that many schedules of a scenario this program runs one.</summary>
    internal static int SchedulesDivisor => 1;
}
