namespace SimGraph.Simulation.Testing.Discovery;

/// <summary>What one case of a test has handed to the <see cref="ScenarioCollector"/>, or why the test could not be invoked.</summary>
/// <param name="Test">The test.</param>
/// <param name="Name">The class, the method and the arguments, in characters that need no quotes in a shell.</param>
internal sealed record CollectedTest(FoundTest Test, string Name)
{
    /// <summary>A scenario, or the subject of another entry point; null if there is a <see cref="Problem"/>.</summary>
    public object? Subject { get; init; }

    /// <summary>The arguments of the case.</summary>
    public object?[] Row { get; init; } = [];

    /// <summary>The number of subjects that the case has handed over before this one.</summary>
    public int Position { get; init; }

    /// <summary>Whether it has not been invoked, because its framework may skip it.</summary>
    public bool IsSkipped { get; init; }

    /// <summary>Whether it stands for all cases of a skipped test, whose rows have not been read.</summary>
    public bool HasUnreadRows { get; init; }

    /// <summary>Why the test has no subject.</summary>
    public string? Problem { get; init; }

    /// <summary>Why a failure of the subject need not be a failure of the test, so that it should run only on request.</summary>
    public string? Reservation { get; init; }
}
