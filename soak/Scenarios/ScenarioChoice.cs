using SimGraph.Simulation.Exploration;
using SimGraph.Soak.UserScenarios;

namespace SimGraph.Soak.Scenarios;

/// <summary>The scenarios that a command line can refer to.</summary>
/// <param name="Classes">The built-in scenarios, or the scenario classes of a user's assembly.</param>
/// <param name="Name">The name of the requested scenario; null selects the only class, or else the only test.</param>
internal sealed record ScenarioChoice(IReadOnlyList<IScenario> Classes, string? Name)
{
    /// <summary>The scenarios of a user's tests. Finding them runs those tests, so a command about a class does not ask for them.</summary>
    public AssemblyTests Tests { get; init; } = new(static () => [], [], notes: null);

    public IReadOnlyList<IScenario> All => [.. Classes, .. Tests.With(Name)];

    /// <summary>Whether the projects of a recording run as they were last built.</summary>
    public bool SkipsBuild { get; init; }

    /// <exception cref="UsageException">No scenario has this name, or there are several and no name is given.</exception>
    public IScenario Wanted => Name switch
    {
        not null => Open(Name),
        _ when Classes is [IScenario onlyClass] => onlyClass,
        _ when All is [IScenario onlyTest] => Open(onlyTest.Name),
        _ => throw new UsageException($"say which scenario with --scenario NAME; there are: {ScenarioNames.Join(All)}"),
    };

    /// <inheritdoc cref="ScenarioAssembly.Load"/>
    public static ScenarioChoice OfAssembly(string path, TextWriter? notes = null, string? name = null)
    {
        (IScenario[] classes, AssemblyTests tests) = ScenarioAssembly.Load(path, notes, name);
        return new ScenarioChoice(classes, name) { Tests = tests };
    }

    /// <summary>Returns a scenario that is ready to run. The one that an earlier call has returned must no longer run.</summary>
    /// <exception cref="UsageException">There is no such scenario, or its test cannot be invoked.</exception>
    public IScenario Open(string name)
    {
        IScenario scenario = Find(name);
        foreach (TestScenario other in Tests.Scenarios.Where(test => test != scenario))
        {
            other.Close();
        }

        (scenario as TestScenario)?.Open();
        return scenario;
    }

    /// <summary>The scenario of a recording.</summary>
    /// <param name="artifact">The recording.</param>
    /// <param name="print">Receives the output of hosted programs.</param>
    /// <param name="cancellation">Cancels the build of hosted programs.</param>
    /// <exception cref="UsageException">No scenario has the recorded name, or the hosted programs no longer exist.</exception>
    public IScenario Of(RunArtifact artifact, Action<string>? print, CancellationToken cancellation) =>
        (Has(artifact.Scenario) ? null : HostedScenarios.Of(artifact, print, SkipsBuild, cancellation))
        ?? Open(artifact.Scenario);

    /// <inheritdoc cref="TestScenario.Adopt"/>
    public RunArtifact Adopt(RunArtifact recording) => IsClass(Name ?? recording.Scenario) || Tests.With(Name ?? recording.Scenario) is []
        ? recording : TestScenario.Adopt(recording, All, Name is null ? null : Find(Name));

    public bool Has(string name) => IsClass(name) || Tests.With(name).Any(test => test.Name == name);

    private bool IsClass(string name) => Classes.Any(one => one.Name == name);

    private IScenario Find(string name) => ScenarioNames.Find(IsClass(name) ? Classes : [.. Classes, .. Tests.With(name)], name);
}
