namespace SimGraph.Coyote.Tests.Harness;

/// <summary>The schedules that a test tries.</summary>
internal static class Sample
{
#if AT_MEMORY
    // Schedules are longer with switches at memory, and the ordinary Coyote tests run the full count.
    private const int Divisor = 6;
#else
    private const int Divisor = 1;
#endif

    /// <param name="name">Its name in a soak, which explores a test whose name begins with "planted" only on request.</param>
    /// <param name="schedules">Their number with switches at locks.</param>
    internal static CoyoteTestOptions Of(string name, int schedules) => new() { Name = name, Schedules = schedules / Divisor };
}
