
using SimGraph.Soak.Processes;

namespace SimGraph.Soak.Nightly.State;

/// <summary>A test program of a checkout that sessions explore like a scenario. Its tests take the place of profiles.</summary>
/// <param name="Name">For <c>--scenario</c>.</param>
/// <param name="Program">The name of its project, which <see cref="TestProgram"/> searches for.</param>
/// <param name="Runs">What its runs are, for reports.</param>
internal sealed record TestSuite(string Name, string Program, string Runs)
{
    /// <summary>With <c>--assembly</c>, it has the Coyote tests of that assembly instead.</summary>
    public static TestSuite Coyote { get; } = new("coyote", "SimGraph.Coyote.Tests", "Coyote schedules");

    public static IReadOnlyList<TestSuite> All { get; } =
    [
        Coyote,
        new("stops", "SimGraph.Stops.Tests", "FsCheck stop plans"),
        new("coyote-memory", "SimGraph.CoyoteMemory.Tests", "Coyote schedules with switches at fields"),
    ];

    public static TestSuite? Find(string name) => All.FirstOrDefault(suite => suite.Name == name);
}
